/** The invariants of a run: whether each was owed, and how often it was breached. */
import { undoesCredit } from '../data/flow/table.ts';
import { KINDS } from '../data/index.ts';
import { breaches } from '../measure/invariants.ts';
import type { InvariantName } from '../measure/invariants.ts';
import type { Measures } from '../measure/measures.ts';
import { olderThanTold } from '../measure/read-back.ts';
import type { Audit } from './audit.ts';
import { kindsAmong } from './kinds.ts';
import { copiesOf } from './ladder.ts';
import { missingIn } from './missing.ts';
import { isPromised } from './promised.ts';
import type { Simulation } from './simulation.ts';

export interface InvariantResult {
  readonly name: InvariantName;
  readonly promised: boolean;
  readonly breaches: number;
}

const kindsOf = kindsAmong(KINDS);

/** By how much registers that hold an amount were below zero at worst, as their clients saw them. */
function registersBelowZero({ history, scenario }: Simulation): number {
  const lowest = new Map<string, number>();
  for (const { service, op, data, seen } of history) {
    const [name, value] = [`${service}/${op.key}`, Math.min(data ?? 0, seen?.data ?? 0)];
    if (value >= (lowest.get(name) ?? 0)) continue;
    const { name: kind, join, told } = kindsOf(scenario.services[service]!)(op.key);
    if (!join && !told && kind !== KINDS.board.name) lowest.set(name, value);
  }
  return [...lowest.values()].reduce((sum, value) => sum - value, 0);
}

/**
 * Those that the scenario lists. With an `audit`, which a run with accounts needs, also the two that banks owe
 * whatever it lists: no money is made or lost, and no account is overdrawn unless a saga pays into it.
 */
export function invariantsOf(
  simulation: Simulation,
  measures: Measures,
  audit: Audit | null,
): readonly InvariantResult[] {
  const { invariants: listed = [], services } = simulation.scenario;
  const { due } = copiesOf(simulation, measures, simulation.now);
  // Where anything merges, the measures have seen the accounts, too.
  const belowZero = (measures.belowZero ?? audit?.belowZero ?? 0) + registersBelowZero(simulation);
  const count = (name: InvariantName): number =>
    breaches(
      name,
      { ...measures, belowZero },
      due,
      () => missingIn(simulation),
      () => olderThanTold(simulation.history),
      () => audit?.money()?.made ?? 0,
    );
  const own = listed.map((invariant) => ({
    name: invariant.name,
    promised: isPromised(invariant, simulation),
    breaches: count(invariant.name),
  }));
  if (!audit) return own;
  const hasSaga = Object.values(services).some(({ keys = {} }) =>
    Object.values(keys).some(({ kind, flow = KINDS[kind].flow }) => flow && undoesCredit(flow)),
  );
  const ofBanks: readonly InvariantResult[] = [
    { name: 'money-conserved', promised: true, breaches: count('money-conserved') },
    { name: 'not-below-zero', promised: !hasSaga, breaches: audit.belowZero },
  ];
  return [...own, ...ofBanks.filter(({ name }) => !own.some((one) => one.name === name))];
}
