import { SWITCHABLE_MODES, isSameExceptInterventions } from '../../engine/internal.ts';
import type { Mode, Run, Scenario } from '../../engine/internal.ts';
import { displayedDataOf, withFocus } from '../run/focus.ts';
import type { DisplayedData } from '../run/focus.ts';
import { withoutModeSwitches } from '../run/main-service.ts';
import { resolveRecentScenario, switchRunMode } from '../run/tuning.ts';
import type { RunWithSavedSettings } from '../state/state.ts';

/** The current run, converted to another consistency mode. */
export interface RunInOtherMode {
  readonly mode: Mode;
  readonly run: Run;
}

/** The state needed to build the equivalent of the current run in another consistency mode. */
export interface AlternativesInput extends RunWithSavedSettings {
  /** The service and key that the user chose to display, or null for the scenario's default. */
  readonly focus: Scenario['shown'] | null;
  /** The mode in force after a mid-run switch, or null if there was none. */
  readonly switchedMode: Mode | null;
}

/**
 * The modes to compare if the service has `nakamoto` settings, which configure longest-chain
 * consensus. Such a service compares CP with longest-chain mode instead of AP.
 */
const CHAIN_MODES: readonly Mode[] = ['cp', 'longest-chain'];

/**
 * Returns the displayed service, or null if `run` is invalid or cannot be replayed in another mode.
 */
function comparableServiceOf(run: Run, shown: AlternativesInput['focus']): DisplayedData | null {
  const resolved = resolveRecentScenario(run);
  if (!resolved.ok) return null;
  const focus = displayedDataOf(withFocus(resolved.value, shown));
  // If the scenario's timeline switches the service's mode or transfers its Raft leadership, the
  // run cannot be meaningfully replayed in another mode.
  const isSwitched = resolved.value.timeline.some(
    (intervention) =>
      (intervention.kind === 'switch' || intervention.kind === 'transfer') &&
      intervention.service === focus.service,
  );
  return isSwitched ? null : focus;
}

/**
 * Converts the current run to each of the other consistency modes. Each conversion is done on first
 * use and cached, since validating a run takes milliseconds.
 */
export class OtherModeRuns {
  private origin: AlternativesInput;
  /**
   * The modes to compare this run with. The dashboard charts the first mode. The list is empty if
   * the run cannot be compared.
   */
  private readonly modes: readonly Mode[];
  private readonly cacheByRank = new Map<number, RunInOtherMode | null>();

  constructor(origin: AlternativesInput) {
    this.origin = origin;
    const service = comparableServiceOf(origin.run, origin.focus);
    const currentMode = origin.switchedMode ?? service?.settings.mode;
    // True if the Raft leader replicates its log only at intervals. The other modes replicate
    // immediately, so a comparison with them would be unfair and is not offered.
    const isBatched = service?.settings.raft?.shipEvery !== undefined;
    const modes = service?.settings.nakamoto ? CHAIN_MODES : SWITCHABLE_MODES;
    this.modes =
      service && !service.isFlow && !service.hasFrontServices && !isBatched
        ? modes.filter((mode) => mode !== currentMode)
        : [];
  }

  /** Returns the `OtherModeRuns` for `origin`. Reuses this instance if only the run's interventions changed. */
  forOrigin(origin: AlternativesInput): OtherModeRuns {
    const { run, savedTunableSettings, focus, switchedMode } = this.origin;
    if (
      origin.savedTunableSettings !== savedTunableSettings ||
      origin.focus !== focus ||
      origin.switchedMode !== switchedMode
    )
      return new OtherModeRuns(origin);
    if (origin.run === run) return this;
    if (!isSameExceptInterventions(origin.run, run)) return new OtherModeRuns(origin);
    this.origin = origin;
    const { interventions } = withoutModeSwitches(origin.run);
    for (const [rank, cached] of this.cacheByRank)
      this.cacheByRank.set(
        rank,
        cached && { mode: cached.mode, run: { ...cached.run, interventions } },
      );
    return this;
  }

  /** Returns the current run converted to the mode `modes[rank]`, or null if the result is invalid. */
  runForModeAt(rank: number): RunInOtherMode | null {
    if (!this.cacheByRank.has(rank)) this.cacheByRank.set(rank, this.forMode(this.modes[rank]));
    return this.cacheByRank.get(rank) ?? null;
  }

  private forMode(mode: Mode | undefined): RunInOtherMode | null {
    if (!mode) return null;
    const { savedTunableSettings, focus } = this.origin;
    const { run } = switchRunMode(this.origin.run, mode, savedTunableSettings, focus ?? undefined);
    return comparableServiceOf(run, focus)?.settings.mode === mode ? { mode, run } : null;
  }
}
