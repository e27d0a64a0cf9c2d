/** The runs that one press on another mode leads to. */
import { MODES, isSameButHands, resolveScenario } from '../../engine/index.ts';
import type { Mode, Run, Scenario } from '../../engine/index.ts';
import { lookedAt, lookingAt } from '../run/looked.ts';
import type { LookedAt } from '../run/looked.ts';
import { unswitched } from '../run/main-service.ts';
import { switched } from '../run/tuning.ts';
import type { Switched } from '../state/state.ts';

export interface Alternative {
  readonly mode: Mode;
  readonly run: Run;
}

/** The run on screen, and what else decides where a press leads. */
export interface Origin extends Switched {
  /** What the user looks at, where that is not the scenario's own choice. */
  readonly shown: Scenario['shown'] | null;
  /** The mode in force after a switch in mid-run. */
  readonly switchedTo: Mode | null;
}

/** Null: the run is not valid. */
function serviceOf(run: Run, shown: Origin['shown']): LookedAt | null {
  const resolved = resolveScenario(run);
  return resolved.ok ? lookedAt(lookingAt(resolved.value, shown)) : null;
}

/** Each is worked out when it is first asked for: validating a run takes milliseconds. */
export class Alternatives {
  private origin: Origin;
  /** The mode to compare with comes first. None on a system's own page, which has no mode toggle. */
  private readonly modes: readonly Mode[];
  private readonly known = new Map<number, Alternative | null>();

  constructor(origin: Origin) {
    this.origin = origin;
    const service = serviceOf(origin.run, origin.shown);
    const now = origin.switchedTo ?? service?.settings.mode;
    this.modes =
      service && !service.isFlow && !service.isBilled ? MODES.filter((mode) => mode !== now) : [];
  }

  /** Those of `origin`: these, updated, where only the interventions differ. */
  of(origin: Origin): Alternatives {
    const { run, parked, shown, switchedTo } = this.origin;
    if (origin.parked !== parked || origin.shown !== shown || origin.switchedTo !== switchedTo)
      return new Alternatives(origin);
    if (origin.run === run) return this;
    if (!isSameButHands(origin.run, run)) return new Alternatives(origin);
    this.origin = origin;
    const { interventions } = unswitched(origin.run);
    for (const [rank, one] of this.known)
      this.known.set(rank, one && { mode: one.mode, run: { ...one.run, interventions } });
    return this;
  }

  /** Rank 0 is AP under CP, and CP otherwise. Null: the system cannot run in that mode. */
  at(rank: number): Alternative | null {
    if (!this.known.has(rank)) this.known.set(rank, this.under(this.modes[rank]));
    return this.known.get(rank) ?? null;
  }

  private under(mode: Mode | undefined): Alternative | null {
    if (!mode) return null;
    const { parked, shown } = this.origin;
    const { run } = switched(this.origin.run, mode, parked, shown ?? undefined);
    return serviceOf(run, shown)?.settings.mode === mode ? { mode, run } : null;
  }
}
