/**
 * The replication systems that a typed history is checked against. For each one, the app finds out
 * whether it could produce the history.
 */
import type { BoardSettings } from '../settings.ts';

/** The systems, in display order. `cp` is Raft, as on the whiteboard. */
export const REPLICATION_SYSTEMS = ['ap', 'primary', 'quorum', 'read-repair', 'cp'] as const;
export type ReplicationSystem = (typeof REPLICATION_SYSTEMS)[number];

interface SystemTraits {
  /** The whiteboard settings that define the system. Every system has three replicas. */
  readonly settings: Partial<BoardSettings>;
  /**
   * True if the system orders writes by timestamp, so that clock skew matters. Clocks cannot change
   * the order of a replicated log.
   */
  readonly usesClocks?: true;
  /**
   * True if the system is linearizable, so that a history with no valid order can be rejected
   * without a search.
   */
  readonly isLinearizable?: true;
}

const QUORUMS = { mode: 'tunable', read: 2, write: 2 } as const;

export const SYSTEM_TRAITS: Readonly<Record<ReplicationSystem, SystemTraits>> = {
  ap: { settings: { mode: 'ap' }, usesClocks: true },
  primary: { settings: { mode: 'primary' } },
  quorum: { settings: { ...QUORUMS, readRepair: 'off' }, usesClocks: true },
  'read-repair': { settings: { ...QUORUMS, readRepair: 'blocking' }, usesClocks: true },
  cp: { settings: { mode: 'cp' }, isLinearizable: true },
};

export const usesClocks = (system: ReplicationSystem): boolean =>
  SYSTEM_TRAITS[system].usesClocks === true;
