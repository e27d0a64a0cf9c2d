/**
 * Describes a bug that can be injected into a protocol, the property that it violates, and the kind
 * of random run that exposes it.
 */
import type { DynamoBug } from '../protocol/dynamo/types.ts';
import type { LedgerBug, RaftBug } from '../protocol/raft/bugs.ts';
import type { TendermintBug } from '../protocol/tendermint/state.ts';
import type { KeySettings } from '../scenario/types.ts';
import type { FaultWeights, RandomRunProfile } from './profile.ts';

export interface Bug {
  readonly name: RaftBug | LedgerBug | DynamoBug | TendermintBug;
  readonly protocol: string;
  /** The name of a property that the bug violates. The bug may violate other properties too. */
  readonly property: string;
  /**
   * The data type, such as a CRDT, that a run must use for this bug to appear. Absent if the bug
   * needs no particular type.
   */
  readonly kind?: KeySettings['kind'];
  /**
   * The settings for the random test runs that look for this bug. The seed and the fault schedule
   * always stay random.
   */
  readonly profile: RandomRunProfile;
}

/**
 * Overrides for the settings of random runs, chosen to make a particular bug more likely to show.
 * The consistency modes (`modes`) cannot be overridden, because the runs must use the modes of the
 * protocol that has the bug.
 */
export type BugProfileOverrides = Omit<Partial<RandomRunProfile>, 'modes'>;

/**
 * A disk latency, in microseconds, that is high enough to make a crash between a reply and its disk
 * sync likely.
 */
export const SLOW_DISK_MICROS = 60_000;

/**
 * Fault weights that disable every kind of fault. Spread this object, then enable only the faults
 * that are needed.
 */
export const NO_FAULT_WEIGHTS = {
  cut: 0,
  crash: 0,
  pause: 0,
  block: 0,
  hold: 0,
  skew: 0,
  storm: 0,
  loss: 0,
  delay: 0,
  disk: 0,
} as const satisfies FaultWeights;
