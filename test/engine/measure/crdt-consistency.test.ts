import { expect, test } from 'vitest';
import type { ReplicaView } from '../../../src/engine/kernel/ports.ts';
import { CrdtConsistencyMeter } from '../../../src/engine/measure/crdt-consistency.ts';
import type { IndexedScenario } from '../../../src/engine/measure/world.ts';
import type { VersionVector } from '../../../src/engine/causality/version-vector.ts';
import { hashVersionVector } from '../../../src/engine/protocol/dynamo/crdt-versions.ts';

const world = {
  merges: () => true,
  shows: (_: string, __: string, { data }: { data: number }) => String(data),
  services: [{ name: 'likes', keys: ['likes'] }],
  slots: [{ service: 0 }, { service: 0 }],
} as unknown as IndexedScenario;

function fakeReplica(merged: VersionVector, data: number): ReplicaView {
  const value = { id: 1, data, mark: hashVersionVector(merged) };
  const protocol = {
    held: () => value,
    versions: () => [{ key: 'likes', value, stamp: [1, 0], merged }],
  };
  return { protocol, state: {} } as unknown as ReplicaView;
}

function unlike(...copies: readonly ReplicaView[]): CrdtConsistencyMeter['unlike'] {
  const knowledge = new CrdtConsistencyMeter(world);
  for (const [slot, view] of copies.entries()) knowledge.stepped(slot, slot, view);
  return knowledge.unlike;
}

/** Finds two version vectors whose hashes (`hashVersionVector`) collide, which takes a few hundred thousand tries. */
function collidingVectors(): readonly [VersionVector, VersionVector] {
  const seen = new Map<number, VersionVector>();
  for (let time = 1; ; time++) {
    const merged = [time, time * time];
    const other = seen.get(hashVersionVector(merged));
    if (other) return [other, merged];
    seen.set(hashVersionVector(merged), merged);
  }
}

test('CRDT replicas are not reported as inconsistent just because their version vectors’ hashes collide', () => {
  const [one, other] = collidingVectors();
  expect(hashVersionVector(one)).toBe(hashVersionVector(other));
  expect(unlike(fakeReplica(one, 5), fakeReplica(other, 6))).toBeNull();
  expect(unlike(fakeReplica(one, 5), fakeReplica([...one], 6))).toMatchObject({
    at: 1,
    slots: [0, 1],
  });
});
