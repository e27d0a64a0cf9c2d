import type { ReplicaView, Slot } from '../kernel/ports.ts';
import { formsMajority } from '../measure/voters.ts';
import type { Key, Micros } from '../model.ts';
import { activePolicyRuleOf } from '../protocol/policy/notes.ts';
import type { ProtocolSetup, BasicProtocolRecord } from '../protocol/record.ts';

/**
 * The status of a replica that can serve a read now. `age` is the staleness bound that its reply
 * would report, if any.
 */
export interface ReplicaReadStatus {
  readonly age?: Micros;
}

interface ActiveProtocol {
  readonly record: BasicProtocolRecord;
  readonly ground: ProtocolSetup;
}

interface LiveQueries {
  readonly reachedFrom: (slot: Slot) => readonly ReplicaView[];
  readonly steady: (slot: Slot) => Micros;
}

/**
 * Returns a function that predicts how a replica would answer a read of `key` at the current time.
 * The prediction is null if the replica would refuse.
 */
export function createReadStatusPredictor(
  { record, ground: setup }: ActiveProtocol,
  key: Key,
  { reachedFrom, steady }: LiveQueries,
): (replica: ReplicaView) => ReplicaReadStatus | null {
  // Cache the result for each set of reachable replicas. All replicas on one side of a partition
  // reach the same set, so they share the result.
  const known = new Map<string, readonly boolean[]>();
  const canReadAmong = (reached: readonly ReplicaView[]): readonly boolean[] => {
    const ids = reached.map(({ id }) => id);
    const name = ids.join();
    const found = known.get(name);
    if (found) return found;
    const abilities = record.abilities?.(setup, key, ids);
    const decides =
      !abilities && (record.readsAlone?.(setup) === true || formsMajority(reached, key));
    const can = abilities?.map(({ read }) => read) ?? ids.map(() => decides);
    known.set(name, can);
    return can;
  };
  return (replica) => {
    const { slot, state } = replica;
    const reached = reachedFrom(slot);
    const at = reached.indexOf(replica);
    if (!state || at < 0 || activePolicyRuleOf(state)?.refuse || !canReadAmong(reached)[at])
      return null;
    const age = record.age?.(setup, state, steady(slot));
    if (age === null) return null;
    return age === undefined ? {} : { age };
  };
}
