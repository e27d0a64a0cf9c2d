/**
 * Searches for the smallest change that lets a scenario survive one more kind of failure.
 * Candidates are tried from least to most disruptive, and a change is proposed only if simulation
 * confirms that it works.
 */
import { saferSettingsOf, withoutTakeovers } from './safer-settings.ts';
import { resolveWithSettings } from './calm.ts';
import { resolveScenario, scenarioAsSaved } from '../../../engine/run/resolve.ts';
import { modePreset } from '../../../engine/scenario/presets.ts';
import type { Run, Scenario, Setting } from '../../../engine/scenario/types.ts';
import { isSurvivalImproved } from './layouts.ts';
import { measureFailureFamily } from './measure.ts';
import { withMoreCables, withTolerantLayout } from './relayout.ts';
import {
  FAILURE_FAMILIES,
  familiesSurvivedOnlyBy,
  goalStatusOf,
  losesWrites,
  stopsWrites,
  mostImportantUnsurvivedRow,
  survivalStatusOf,
} from './table.ts';
import type { FailureFamily, SurvivalInput, SurvivalTable } from './table.ts';

interface Candidate {
  readonly run: Run;
  readonly settings: readonly Setting[];
  /**
   * The learners (non-voting replicas) that become voters. The list is present, even if empty,
   * whenever the set of voters changes.
   */
  readonly promoted?: readonly string[];
  /**
   * The sites that had no machine before the change. The list is present whenever the set of voters
   * changes.
   */
  readonly emptySites?: readonly string[];
  /** The two sites that each added cable connects. */
  readonly cables?: readonly (readonly string[])[];
}

export interface SurvivalFix extends Candidate {
  readonly table: SurvivalTable;
}

/**
 * The safeguards that a fix may switch on. They keep writes available or safe, and exist in real
 * etcd or Cassandra.
 */
const FOR_WRITES = ['preVote', 'checkQuorum', 'syncBeforeAck', 'hintedHandoff'] as const;

/**
 * Returns the changes to try, in order: settings, then machines and cables, and last a stronger
 * consistency level, because that slows down every request.
 */
function candidatesOf(run: Run, scenario: Scenario, goal: FailureFamily): Candidate[] {
  const setting = (settings: readonly Setting[]): Candidate[] => {
    const changed = settings.length > 0 && resolveWithSettings(run, settings);
    return changed ? [{ run: changed.run, settings }] : [];
  };
  const quorums = Object.entries(scenario.services)
    .filter(
      ([, { mode, read, write }]) =>
        modePreset(mode).numbers !== 'none' &&
        !(read === write && /^(QUORUM|SERIAL)$/.test(String(write))),
    )
    .flatMap(([id, { write }]) => {
      const value = String(write).endsWith('SERIAL') ? 'SERIAL' : 'QUORUM';
      return ['read', 'write'].map((field) => ({ path: `services.${id}.${field}`, value }));
    });
  const rulesOff = (withoutTakeovers(run, scenario)?.settings ?? []).filter(
    (override) => override.path.includes('.policy.') && !run.settings.includes(override),
  );
  const layoutsOf = ({ run: base, settings }: Candidate): Candidate[] => {
    const written = scenarioAsSaved(base);
    if (!written.ok) return [];
    const near = withTolerantLayout(written.value, goal, true);
    const tolerant = withTolerantLayout(written.value, goal, false);
    const cabled = withMoreCables(tolerant?.scenario ?? written.value);
    return [near ?? [], tolerant ?? [], cabled].flat().flatMap((layout) => {
      const { scenario: next, ...change } = { ...tolerant, ...layout };
      // Drop the predefined cuts and scripted faults, because they refer to machines and cables of
      // the old layout.
      const bare = {
        ...next,
        cuts: [],
        timeline: next.timeline.filter(({ kind }) => kind === 'invoke'),
      };
      const changed = { ...run, scenario: bare, settings: [], interventions: [] };
      return resolveScenario(changed).ok ? { ...change, run: changed, settings } : [];
    });
  };
  return [
    ...[...saferSettingsOf(scenario, FOR_WRITES), rulesOff].flatMap(setting),
    ...layoutsOf({ run, settings: [] }),
    ...setting(quorums).flatMap((candidate) => [candidate, ...layoutsOf(candidate)]),
  ];
}

/**
 * Returns the first change that lets the system survive the most important failure that it does not
 * survive in `table`. Returns null if it survives every failure, or if no change helps.
 */
export function findSurvivalFix({
  table: before,
  ...subject
}: SurvivalInput & {
  readonly table: SurvivalTable;
  readonly goal: FailureFamily;
}): SurvivalFix | null {
  const missed = mostImportantUnsurvivedRow(before, subject.goal);
  const written = scenarioAsSaved(subject.run);
  if (!missed || !written.ok) return null;
  const isStop = missed.outcomes.some(stopsWrites);
  const isPartial = missed.family === 'link' && !missed.outcomes[0]!.failure.fibre;
  for (const candidate of candidatesOf(subject.run, written.value, subject.goal)) {
    if (candidate.cables && (!isStop || isPartial)) continue;
    const measure = (family: FailureFamily) =>
      measureFailureFamily({ ...subject, run: candidate.run, family });
    const cured = measure(missed.family);
    if (survivalStatusOf(cured, isStop ? stopsWrites : losesWrites) !== 'met') continue;
    const table = FAILURE_FAMILIES.map((family) =>
      family === missed.family ? cured : measure(family),
    );
    // A change `spoils` the system if the system no longer survives a kind of failure that it
    // survived before. Accept such a change only if it is needed to meet the user's goal. A change
    // of voters (`promoted`) never counts as spoiling, because spreading voters over sites always
    // makes writes depend on the network between them.
    const spoils = !candidate.promoted && familiesSurvivedOnlyBy(before, table).length > 0;
    const isNeeded = goalStatusOf(before, subject.goal) === 'missed';
    if ((isNeeded || !spoils) && isSurvivalImproved(before, table, subject.goal))
      return { ...candidate, table };
  }
  return null;
}
