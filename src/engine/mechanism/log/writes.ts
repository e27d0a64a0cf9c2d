/**
 * Computes the data of the `log` view that gives each write its own column. The cost depends on the
 * number of columns, not on the length of the run.
 */
import type { OperationId } from '../../model.ts';
import { modePreset } from '../../scenario/presets.ts';
import type { HostSide } from '../../scenario/sides.ts';
import { latestPartitionOf, regionOfHost, replicasByHost } from '../source.ts';
import type { MechanismSource } from '../source.ts';
import type { LogMechanism } from '../types.ts';
import { arrangeLogColumns } from './arrange.ts';
import { chooseWritePositions } from './choose.ts';
import { logEntrySequenceOf } from './entries.ts';
import { createLossLookup, displayedRoleOf } from './holders.ts';
import type { LogGridData, WriteColumn } from './types.ts';
import { versionSequenceOf } from './versions.ts';

export interface WritesSnapshot extends LogGridData<{ readonly region: string }> {
  readonly view: 'writes';
  /** The sides of the latest partition, even if it has been repaired. */
  readonly sides: readonly HostSide[];
  /** The faults, repairs and protocol changes that happened after the last column. */
  readonly marks: WriteColumn['marks'];
}

const MAX_REPLICAS = 9;
/** How many of the latest lost writes are candidates for a column. */
const LOSSES = 256;
/** How many of the user's latest writes are candidates for a column. */
const PHONE_WRITES = 4;

/**
 * Returns the data of the write-by-write `log` view. Returns null for blockchains, multi-step
 * payments and CRDTs, where a replica's state does not identify its writes.
 */
export function writesSnapshotOf(
  source: MechanismSource,
  { hosts }: LogMechanism,
  capacity = 16,
): WritesSnapshot | null {
  const { simulation, service, key } = source;
  const { requests } = simulation;
  const { agreesBy, numbers } = modePreset(simulation.mode(service));
  const merges = agreesBy === 'versions' && requests.measurer.world.merges?.(service, key);
  if (agreesBy === 'blocks' || merges || simulation.flows) return null;
  const byHost = [...replicasByHost(simulation, service)];
  const replicas = byHost.map(([, replica]) => replica);
  if (!simulation.writes.covers(replicas[0]!.service)) return null;
  const marks = simulation.writes.latestMarks(replicas[0]!.service);
  const faultAt = marks.findLastIndex(({ kind }) => kind === 'cut' || kind === 'crash');
  const since = marks[faultAt]?.at ?? 0;
  const lossOf = createLossLookup(source);
  const sequence =
    agreesBy === 'log' || simulation.writes.ofReplica(replicas[0]!.slot).log.length > 0
      ? logEntrySequenceOf(
          simulation,
          replicas,
          lossOf,
          { since, most: Math.ceil(capacity / 4) },
          marks,
        )
      : versionSequenceOf(simulation, replicas, lossOf, numbers === 'chosen');
  const positionsOf = (ids: readonly OperationId[]) =>
    ids.flatMap((id) =>
      simulation.operation(id)?.service === service ? (sequence.positionOf(id) ?? []) : [],
    );
  const phones = simulation.manualOperations
    .filter(({ op }) => op.f !== 'read')
    .slice(-PHONE_WRITES);
  const losses = requests.lostWrites.slice(-LOSSES).filter(({ at }) => at >= since);
  const positions = chooseWritePositions(sequence, capacity - sequence.inserted.length, {
    marks: faultAt < 0 ? [] : marks.slice(faultAt).map(({ position }) => position),
    phones: positionsOf(phones.map(({ id }) => id)).toReversed(),
    lost: positionsOf(losses.map(({ version }) => version)),
  });

  // Show the replicas on `hosts`. If there are none, for example because `hosts` lists only another
  // service's hosts, show all replicas.
  const wanted = byHost.filter(([host]) => hosts?.includes(host));
  const shown = (wanted.length > 0 ? wanted : byHost).slice(0, MAX_REPLICAS);
  const ids = shown.map(([, { id }]) => id);
  return {
    view: 'writes',
    sides:
      latestPartitionOf(simulation)?.sides.map(({ name, hosts: own }) => ({ name, hosts: own })) ??
      [],
    ...arrangeLogColumns(simulation, sequence, positions, ids, marks),
    rows: shown.map(([host, replica]) => ({
      host,
      region: regionOfHost(simulation, host),
      role: displayedRoleOf(simulation, replica),
    })),
  };
}
