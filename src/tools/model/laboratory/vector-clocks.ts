/**
 * Derives Dynamo-style vector clocks (§4.4), which count the writes that each server coordinated. The engine itself
 * keeps timestamps in its vectors, not counts.
 */
import type { VersionId } from '../../../engine/model.ts';
import type { DynamoJournalRecord, DynamoVersion } from '../../../engine/protocol/dynamo/types.ts';
import type { Simulation } from '../../../engine/simulation/simulation.ts';

/**
 * Returns each version's vector clock. The versions are read from the replicas' journals, so that
 * overwritten versions are included.
 */
export function vectorClocksOf({
  replicas,
}: Simulation): ReadonlyMap<VersionId, readonly number[]> {
  const versions = new Map<VersionId, DynamoVersion>();
  for (const { journal, protocol } of replicas) {
    if (protocol.agreesBy !== 'versions') continue;
    for (const record of journal as readonly DynamoJournalRecord[]) {
      if (record.kind === 'applied') versions.set(record.version.value.id, record.version);
    }
  }
  const made = [...versions.values()];
  const past = ({ key, vector }: DynamoVersion): number[] =>
    replicas.map(
      ({ id }) =>
        made.filter(
          ({ key: other, stamp: [time, by] }) =>
            other === key && by === id && time <= (vector[id] ?? 0),
        ).length,
    );
  return new Map(made.map((version) => [version.value.id, past(version)]));
}
