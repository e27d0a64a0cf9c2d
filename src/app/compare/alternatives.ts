import { MODES, isSameExceptInterventions, resolveScenario } from '../../engine/internal.ts';
import type { Mode, Run, Scenario } from '../../engine/internal.ts';
import { focusOf, withFocus } from '../run/focus.ts';
import type { Focus } from '../run/focus.ts';
import { unswitched } from '../run/main-service.ts';
import { switched } from '../run/tuning.ts';
import type { Switched } from '../state/state.ts';

export interface Alternative {
  readonly mode: Mode;
  readonly run: Run;
}

/** The state needed to build the equivalent of the current run in another consistency mode. */
export interface AlternativesOrigin extends Switched {
  /** The service and key that the user chose to display, or null for the scenario's default. */
  readonly focus: Scenario['shown'] | null;
  /** The mode in force after a mid-run switch, or null if there was none. */
  readonly switchedMode: Mode | null;
}

/** A service with settings for a longest chain is compared with that chain instead of AP. */
const CHAIN_MODES: readonly Mode[] = ['cp', 'longest-chain'];

/** The displayed service, or null if `run` is invalid or cannot be replayed in another mode. */
function serviceOf(run: Run, shown: AlternativesOrigin['focus']): Focus | null {
  const resolved = resolveScenario(run);
  if (!resolved.ok) return null;
  const focus = focusOf(withFocus(resolved.value, shown));
  // A run that scripts a mode switch or a Raft leadership transfer cannot be meaningfully replayed in another mode.
  const isSwitched = resolved.value.timeline.some(
    (one) => (one.kind === 'switch' || one.kind === 'transfer') && one.service === focus.service,
  );
  return isSwitched ? null : focus;
}

/** The current run under each other mode. Computed lazily, since validating a run takes milliseconds. */
export class Alternatives {
  private origin: AlternativesOrigin;
  /** The modes to compare this run with; the dashboard charts the first one. Empty if the run cannot be compared. */
  private readonly modes: readonly Mode[];
  private readonly cacheByRank = new Map<number, Alternative | null>();

  constructor(origin: AlternativesOrigin) {
    this.origin = origin;
    const service = serviceOf(origin.run, origin.focus);
    const now = origin.switchedMode ?? service?.settings.mode;
    // True if the Raft leader replicates its log only at intervals. Such a run is not compared with other modes,
    // because they replicate immediately and the comparison would be unfair.
    const isBatched = service?.settings.raft?.shipEvery !== undefined;
    const modes = service?.settings.nakamoto ? CHAIN_MODES : MODES;
    this.modes =
      service && !service.isFlow && !service.hasFrontServices && !isBatched
        ? modes.filter((mode) => mode !== now)
        : [];
  }

  /** Returns the `Alternatives` for `origin`. Reuses this instance if only the run's interventions changed. */
  forOrigin(origin: AlternativesOrigin): Alternatives {
    const { run, savedTunableSettings, focus, switchedMode } = this.origin;
    if (
      origin.savedTunableSettings !== savedTunableSettings ||
      origin.focus !== focus ||
      origin.switchedMode !== switchedMode
    )
      return new Alternatives(origin);
    if (origin.run === run) return this;
    if (!isSameExceptInterventions(origin.run, run)) return new Alternatives(origin);
    this.origin = origin;
    const { interventions } = unswitched(origin.run);
    for (const [rank, one] of this.cacheByRank)
      this.cacheByRank.set(rank, one && { mode: one.mode, run: { ...one.run, interventions } });
    return this;
  }

  /** Returns the current run converted to the mode `modes[rank]`, or null if the result is invalid. */
  runForModeAt(rank: number): Alternative | null {
    if (!this.cacheByRank.has(rank)) this.cacheByRank.set(rank, this.forMode(this.modes[rank]));
    return this.cacheByRank.get(rank) ?? null;
  }

  private forMode(mode: Mode | undefined): Alternative | null {
    if (!mode) return null;
    const { savedTunableSettings, focus } = this.origin;
    const { run } = switched(this.origin.run, mode, savedTunableSettings, focus ?? undefined);
    return serviceOf(run, focus)?.settings.mode === mode ? { mode, run } : null;
  }
}
