/**
 * Runtime assertions for the meter that counts lost writes, which are switched on by
 * run/assertions.ts. They compare the meter's own records with the replies that clients received
 * and the values that replicas store.
 */
import type { OperationRecord } from '../../history/history.ts';
import type { History } from '../../history/recorder.ts';
import type { FailAssertion, VersionId } from '../../model.ts';
import type { LiveRunState } from '../world.ts';
import type { ReplicaHoldings } from './holdings.ts';
import type { LostWriteList } from './loss-list.ts';
import type { SuspectedLosses } from './suspects.ts';

interface Meter {
  readonly holdings: ReplicaHoldings;
  readonly suspects: SuspectedLosses;
  readonly losses: LostWriteList;
  canBeLost(write: OperationRecord): boolean;
}

/**
 * The assertions that the lost-write meter runs. `active` is null while assertions are switched
 * off.
 */
export const lostWriteAssertions: { active: ReturnType<typeof createLostWriteAssertions> | null } =
  {
    active: null,
  };

export const createLostWriteAssertions = (fail: FailAssertion) => ({
  /** Checks the invariants just before the meter counts `write` as lost. */
  losing({ holdings, losses }: Meter, watched: LiveRunState, write: OperationRecord): void {
    const { id: version, op, outcome } = write;
    const { key } = op;
    if (outcome !== 'ok' || op.f === 'read')
      fail('only-a-confirmed-write-is-lost', { key, version, outcome });
    if (losses.has(version)) fail('a-write-is-lost-once', { key, version });
    for (const slot of holdings.slotsOf(write)) {
      const { state, protocol, id: replica } = watched.replicas[slot]!;
      if (!state || !protocol.responsible(state, key)) continue;
      const held = protocol.held(state, key).id;
      if (held === version || protocol.versionOf?.(state, key)?.seen?.id === version)
        fail('no-replica-includes-a-new-loss', { replica, key, version, held });
    }
  },

  /** Checks the invariants after a replica has replaced the version `before` with `version`. */
  stored(meter: Meter, history: History, version: VersionId, before: VersionId | undefined): void {
    const { holdings, suspects, losses } = meter;
    const base = holdings.ancestry.baseOf(version);
    if (base !== undefined && losses.has(base) && !losses.has(version))
      fail('a-stored-update-keeps-what-it-read', { version, base });
    const replaced = before === undefined || before === base ? null : history.operation(before);
    if (!replaced || !meter.canBeLost(replaced)) return;
    const { id, op } = replaced;
    if (!suspects.has(id, op.key) && !losses.has(id) && !holdings.include(replaced))
      fail('a-replaced-write-is-accounted-for', { key: op.key, replaced: id, version });
  },
});
