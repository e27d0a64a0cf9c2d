/**
 * Checks of a Dynamo replica's invariants, which run/assertions.ts switches on in tests. Each
 * invariant is checked just before the change that could break it. The checks do not run while a
 * restart replays the journal, because a crash may legitimately lose changes that were not synced.
 */
import { compareStamps, compareVersionsByStamp } from '../../causality/stamp.ts';
import type { Stamp } from '../../causality/stamp.ts';
import { dominates } from '../../causality/version-vector.ts';
import type { FailAssertion, Key, ReplicaId } from '../../model.ts';
import { findQuorumShortfall } from './levels.ts';
import type { QuorumRequirement } from './levels.ts';
import { compareBallots } from './paxos/ballot.ts';
import type { Acceptor } from './paxos/types.ts';
import type { DynamoStep, DynamoVersion } from './types.ts';

export const dynamoAssertions: { active: ReturnType<typeof createDynamoAssertions> | null } = {
  active: null,
};

const orderOf = ({ value, stamp, merged }: DynamoVersion) => ({ id: value.id, stamp, merged });

export function createDynamoAssertions(fail: FailAssertion) {
  const broken = ({ state, config }: DynamoStep, invariant: string, values: object): void => {
    if (!config.bug) fail(invariant, { replica: state.self, ...values });
  };
  return {
    storing(step: DynamoStep, before: DynamoVersion, after: DynamoVersion): void {
      const advances =
        before.merged && after.merged
          ? dominates(after.merged, before.merged)
          : compareVersionsByStamp(after, before) > 0;
      if (advances) return;
      const values = { key: after.key, before: orderOf(before), after: orderOf(after) };
      broken(step, 'stored-version-never-goes-back', values);
    },

    stamped(step: DynamoStep, read: DynamoVersion | null, stamp: Stamp): void {
      // A write should be stamped later than the version that it read. Skip this check if the
      // settings take timestamps straight from a clock. Clock skew can then give a write an older
      // timestamp, so that the write is lost, and that is the intended behaviour.
      if (!read || step.config.rawTimestamps || step.config.timestampSource === 'client') return;
      if (compareStamps(stamp, read.stamp) > 0) return;
      broken(step, 'a-write-is-newer-than-its-read', { key: read.key, read: read.stamp, stamp });
    },

    gathered(
      step: DynamoStep,
      phase: 'read' | 'write',
      required: QuorumRequirement,
      replicas: readonly ReplicaId[],
    ): void {
      const distinct = [...new Set(replicas)];
      const short = findQuorumShortfall(
        required,
        distinct,
        (replica) => step.config.regions[replica] ?? '',
      );
      if (short) broken(step, `a-${phase}-has-its-quorum`, { replicas, need: short.need });
    },

    saving(step: DynamoStep, key: Key, before: Acceptor, { promised, accepted }: Acceptor): void {
      if (compareBallots(promised, before.promised) < 0)
        broken(step, 'promise-never-goes-back', { key, before: before.promised, after: promised });
      if (accepted && compareBallots(accepted.ballot, promised) > 0)
        broken(step, 'accepted-ballot-is-promised', { key, accepted: accepted.ballot, promised });
    },
  };
}
