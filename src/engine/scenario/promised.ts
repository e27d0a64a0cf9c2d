/** Whether a run owes an invariant: a guarantee ends with the mode, strategy or setting that gives it. */
import { undoesCredit } from '../data/flow/table.ts';
import { KINDS } from '../data/index.ts';
import type { InvariantName } from '../measure/invariants.ts';
import type { Micros } from '../model.ts';
import { valueAt } from './assign.ts';
import { groundOf } from './ground.ts';
import { builtIn } from './library/index.ts';
import { wholeParts } from './parts.ts';
import { protocolNamed } from './plain-parts.ts';
import { modeAt, modeOf, resolveService, ruleOf } from './presets.ts';
import { isSame } from './same.ts';
import { writtenScenario } from './settings.ts';
import { STRATEGY, strategyOf } from './strategies.ts';
import type { Invariant, KeySettings, Mode, Run, Scenario, ServiceSettings } from './types.ts';

/** A run as far as it has come; `scenario` is what it resolves to. */
interface Played {
  readonly run: Run;
  readonly scenario: Scenario;
  readonly now: Micros;
}

/** Every mode that a service has had. */
function modesOfService({ run, scenario, now }: Played, service: string): readonly Mode[] {
  const switches = [...scenario.timeline, ...run.interventions].filter(
    (act) => act.kind === 'switch' && act.service === service && act.at <= now,
  );
  return [0, ...switches.map(({ at }) => at)].map((at) =>
    modeAt(scenario, run.interventions, service, at),
  );
}

/** Whether the chosen strategy has stayed in force: no other setting and no switch has undone a part of it. */
function isInForce(played: Played, written: Scenario, strategy: string): boolean {
  const { run, scenario } = played;
  const alone = writtenScenario({
    scenario: run.scenario,
    settings: [{ path: STRATEGY, value: strategy }],
    seed: run.seed,
    interventions: [],
    engineRevision: run.engineRevision,
  });
  const meant = alone.ok ? alone.value : written;
  const paths = written.strategies![strategy]!.map(({ path }) => path);
  const set = writtenScenario(run);
  const isKept = (path: string): boolean =>
    set.ok && isSame(valueAt(set.value, path), valueAt(meant, path));
  const keepsMode = (id: string): boolean =>
    !paths.includes(`services.${id}.mode`) ||
    modesOfService(played, id).every((mode) => mode === meant.services[id]!.mode);
  return paths.every(isKept) && Object.keys(scenario.services).every(keepsMode);
}

const merges = ({ join = 'last-writer' }: KeySettings): boolean => join !== 'last-writer';
const isBounded = (keys: KeySettings): boolean =>
  merges(keys) && (keys.kind === 'shares' || keys.limit === 'share');
const isIsolated = ({ kind, flow = KINDS[kind].flow }: KeySettings): boolean =>
  !flow || !undoesCredit(flow);

/** Whether some group of keys had a property as the scenario was written, and has it no longer. */
const loses = (
  was: ServiceSettings,
  is: ServiceSettings,
  property: (keys: KeySettings) => boolean,
): boolean =>
  Object.entries(was.keys ?? {}).some(
    ([group, keys]) => property(keys) && !property(is.keys?.[group] ?? { kind: 'wallet' }),
  );

function readsAlone(scenario: Scenario, id: string, mode: Mode): boolean {
  const service = resolveService(id, { ...scenario.services[id]!, mode });
  const record = protocolNamed(wholeParts, service.protocol);
  return record.readsAlone?.(groundOf(service, scenario)) === true;
}

/** Whether the run has taken from a service what the invariant rests on in `before`. */
function isUndermined(name: InvariantName, before: Scenario, played: Played, id: string): boolean {
  const [was, is] = [before.services[id]!, played.scenario.services[id]!];
  const modes = modesOfService(played, id);
  // One log orders all changes, however they would merge.
  const isLogged = modes.every((mode) => ruleOf(mode).agreesBy === 'log');
  if (name === 'nothing-lost') return !isLogged && loses(was, is, merges);
  if (name === 'not-below-zero')
    return loses(was, is, isIsolated) || (!isLogged && loses(was, is, isBounded));
  return name === 'linearizable' && modes.some((mode) => readsAlone(played.scenario, id, mode));
}

/** Whether the invariant was owed from the start of the run until now. */
export function isPromised({ name, promisedIn }: Invariant, played: Played): boolean {
  const { run, scenario } = played;
  const written = typeof run.scenario === 'string' ? builtIn(run.scenario)! : run.scenario;
  const ids = Object.keys(scenario.services);
  const strategy = String(strategyOf(run));
  const byStrategy = strategyOf(run) !== null && promisedIn.includes(strategy);
  if (byStrategy && isInForce(played, written, strategy)) {
    const chosen = writtenScenario({ ...run, settings: [{ path: STRATEGY, value: strategy }] });
    if (chosen.ok && !ids.some((id) => isUndermined(name, chosen.value, played, id))) return true;
  }
  const changed = ids.flatMap((id) => {
    const modes = modesOfService(played, id);
    return modes.every((mode) => mode === written.services[id]!.mode) ? [] : modes;
  });
  return (
    [modeOf(scenario), ...changed].every((mode) => promisedIn.includes(mode)) &&
    !ids.some((id) => isUndermined(name, written, played, id))
  );
}
