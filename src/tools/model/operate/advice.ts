/**
 * Recommends how an incident could have gone better: with another setting, consistency mode,
 * consistency level or strategy. This module lists the alternatives, and the caller simulates the
 * incident again with each of them. The alternatives that did clearly better become advice.
 */
import { SWITCHABLE_MODES } from '../../../engine/protocol/modes.ts';
import type { Mode } from '../../../engine/protocol/modes.ts';
import { modePreset } from '../../../engine/scenario/presets.ts';
import { strategyOf } from '../../../engine/scenario/strategies.ts';
import { STRATEGY_SETTING_PATH } from '../../../engine/scenario/strategy-path.ts';
import type { Run, Scenario } from '../../../engine/scenario/types.ts';
import { saferSettingsOf, settingsText, withoutTakeovers } from '../survival/safer-settings.ts';
import { lostGuarantees } from './guarantees.ts';
import type { IncidentReport } from './incident.ts';

/** The run of an incident with one thing changed. */
export interface AlternativeRun {
  readonly kind: 'setting' | 'mode' | 'level' | 'strategy' | 'no-bug' | 'no-takeover';
  readonly id: string;
  readonly run: Run;
}

type Harm = 'unanswered' | 'inconsistent';

/** An alternative configuration that reduced an incident's harm in simulation. */
export interface Advice extends AlternativeRun, Readonly<Record<Harm, number>> {
  readonly helps: Harm;
  /**
   * The guarantees that the original run has and this alternative lacks. They are listed even if
   * the alternative's one simulated run happened not to violate them.
   */
  readonly givesUp: readonly string[];
}

const LEVELS = ['LOCAL_QUORUM', 'QUORUM', 'SERIAL'];

/**
 * Returns the alternatives to simulate for `run`. Some may be invalid, such as SERIAL for a CRDT.
 */
export function alternativeRunsFor(run: Run, scenario: Scenario) {
  const { services, strategies = {}, sites, timeline } = scenario;
  const { mode: _, ...rest } = run;
  const without = (isDropped: (path: string) => boolean) =>
    run.settings.filter(({ path }) => !isDropped(path));
  const isBug = (path: string): boolean => path.endsWith('.bug');
  const switchable = Object.keys(services).filter((id) => services[id]!.switchable);
  // Choose the services whose consistency mode is varied. Normally these are the services marked
  // `switchable`. If the scenario has none, and no strategies to vary either, vary all its
  // services.
  const isFixed = switchable.length === 0 && Object.keys(strategies).length === 0;
  const varied = isFixed ? Object.keys(services) : switchable;
  const modes = varied.length > 0 ? SWITCHABLE_MODES : [];
  const tunable = modes.find((mode) => modePreset(mode).numbers === 'chosen');
  const paths = (...fields: string[]): string[] =>
    varied.flatMap((id) => fields.map((field) => `services.${id}.${field}`));
  const inMode = (mode: Mode, settings: Run['settings']): Run =>
    isFixed
      ? { ...run, settings: [...settings, ...paths('mode').map((path) => ({ path, value: mode }))] }
      : { ...run, mode, settings };
  const levelled = paths('mode', 'read', 'write', 'quorum', 'readRepair');
  const plain = without((path) => levelled.includes(path));
  const hasRegions = new Set(sites.map(({ region }) => region)).size > 1;
  const setsLevels = Object.values(strategies).some((own) =>
    own.some(({ path }) => paths('write').includes(path)),
  );
  const all: AlternativeRun[] = [
    ...saferSettingsOf(scenario).map((own) => {
      const others = without((path) => own.some((setting) => setting.path === path));
      const changed = { ...run, settings: [...others, ...own] };
      return { kind: 'setting' as const, id: settingsText(own), run: changed };
    }),
    ...modes
      .filter((mode) => mode !== tunable && varied.some((id) => services[id]!.mode !== mode))
      .map((id) => ({ kind: 'mode' as const, id, run: inMode(id, plain) })),
    ...(tunable && !setsLevels ? LEVELS.slice(hasRegions ? 0 : 1) : []).map((id) => {
      const settings = [...plain, ...paths('read', 'write').map((path) => ({ path, value: id }))];
      return { kind: 'level' as const, id, run: inMode(tunable!, settings) };
    }),
    ...Object.entries(strategies)
      .filter(([id, own]) => id !== strategyOf(run) && !own.some(({ path }) => isBug(path)))
      .map(([id, own]) => {
        const sets = (path: string): boolean => own.some((setting) => setting.path === path);
        const others = without((path) => path === STRATEGY_SETTING_PATH || sets(path));
        const settings = [...others, { path: STRATEGY_SETTING_PATH, value: id }];
        const setsMode = paths('mode').some(sets);
        return { kind: 'strategy' as const, id, run: { ...(setsMode ? rest : run), settings } };
      }),
  ];
  const unforced = withoutTakeovers(run, { services, timeline });
  if (unforced) all.unshift({ kind: 'no-takeover', id: 'no-takeover', run: unforced });
  if (run.settings.some(({ path }) => isBug(path)))
    all.unshift({ kind: 'no-bug', id: 'no-bug', run: { ...run, settings: without(isBug) } });
  return all;
}

/** Results that differ by less than this fraction count as equal, since the difference may be due to chance. */
const MARGIN = 0.1;
/** The most pieces of advice for each kind of harm. */
const PER_HARM = 2;

/**
 * Returns the alternatives that had fewer unanswered or inconsistent requests and violated no
 * guarantee. The best alternative that needs no trade-off, such as fixing a setting or a bug, comes
 * first. The rest follow, best first.
 *
 * `results` holds each alternative's incident report, or null if that alternative is invalid.
 */
export function adviceFromReruns(
  incident: IncidentReport,
  alternatives: readonly AlternativeRun[],
  results: readonly (IncidentReport | null | undefined)[],
): Advice[] {
  const sound = alternatives.flatMap((alternative, at) => {
    const result = results[at];
    const isComparable = result && result.requests >= (1 - MARGIN) * incident.requests;
    return isComparable && result.violatedGuarantees.length === 0 ? [{ alternative, result }] : [];
  });
  const harms = (['unanswered', 'inconsistent'] as const).toSorted(
    (a, b) => incident[b] - incident[a],
  );
  const advice = harms.flatMap((helps) =>
    sound
      .filter(
        ({ result }) => incident[helps] > 0 && result[helps] <= (1 - MARGIN) * incident[helps],
      )
      .sort(
        (a, b) =>
          a.result[helps] - b.result[helps] ||
          a.result.unansweredOrInconsistent - b.result.unansweredOrInconsistent,
      )
      .map(({ alternative, result: { unanswered, inconsistent, guarantees } }) => ({
        ...alternative,
        helps,
        givesUp: lostGuarantees(incident.guarantees, guarantees),
        unanswered,
        inconsistent,
      }))
      .flatMap(bestFreeFirst)
      .filter(
        (candidate, at, all) => !all.slice(0, at).some((better) => isAsGood(better, candidate)),
      )
      .slice(0, PER_HARM),
  );
  return advice.filter(
    (candidate, at) => at === advice.findIndex(({ run }) => run === candidate.run),
  );
}

/**
 * The kinds of change that are free, in that they need no trade-off between consistency and
 * availability.
 */
const FREE: readonly AlternativeRun['kind'][] = ['setting', 'no-bug', 'no-takeover'];

function bestFreeFirst(advice: Advice, at: number, all: readonly Advice[]): Advice[] {
  const free = all.find(({ kind }) => FREE.includes(kind));
  return [...(free && at === 0 ? [free] : []), ...(advice === free ? [] : [advice])];
}

/**
 * Returns true if `a` makes `b` redundant: it has no more unanswered or inconsistent requests, and
 * gives up no guarantee that `b` keeps.
 */
const isAsGood = (a: Advice, b: Advice): boolean =>
  a.unanswered <= b.unanswered &&
  a.inconsistent <= b.inconsistent &&
  a.givesUp.every((name) => b.givesUp.includes(name));
