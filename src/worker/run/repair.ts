/** Tells the map what became of each side's writes when the latest partition was repaired. */
import type { Measures, Micros, Scenario, Simulation } from '../../engine/index.ts';
import { focusOf } from '../shared/focus.ts';
import { groupsIn } from '../shared/groups.ts';
import type { RunSummary } from '../shared/slice-types.ts';

/** How long the map goes on showing a repaired partition's sides. */
const STAYS: Micros = 15_000_000;
const EXAMPLES = 3;

export function repairOf(
  simulation: Simulation,
  scenario: Scenario,
  { periods, lostWrites }: Pick<Measures, 'periods' | 'lostWrites'>,
): Pick<RunSummary, 'repair'> {
  const last = periods.findLastIndex(({ sides }) => sides.length > 1);
  const until = periods[last]?.until ?? null;
  if (until === null || simulation.now > until + STAYS) return {};
  const { since } =
    periods[periods.findLastIndex(({ sides }, i) => i < last && sides.length < 2) + 1]!;
  const { service, settings } = focusOf(scenario);
  const cut = periods[last]!.cut.map((fibre) => scenario.fibres[fibre]!.id);
  const lost = lostWrites
    .flatMap(({ version, at }) => (at < since ? [] : (simulation.operation(version) ?? [])))
    .filter((one) => one.service === service && one.invokedAt >= since && one.invokedAt < until)
    .sort((a, b) => Number(b.byHand) - Number(a.byHand) || a.invokedAt - b.invokedAt);
  const sides = groupsIn(simulation, cut, scenario).map((group) => {
    const own = lost.filter(({ replica }) => group.hosts.includes(settings.hosts[replica]!));
    return { ...group, lost: own.length, examples: own.slice(0, EXAMPLES) };
  });
  return sides.length > 1 ? { repair: { cut, sides } } : {};
}
