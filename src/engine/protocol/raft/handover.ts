import { EMPTY_VERSION_VECTOR, joinVectors } from '../../causality/version-vector.ts';
import type { DataKind, DataKindLookup } from '../../datatypes/record.ts';
import { walletKindForEveryKey } from '../../datatypes/wallet/record.ts';
import type { ClientId, HeldVersion, Key, OperationId, Value } from '../../model.ts';
import type { StateMachine } from '../state-machine/types.ts';
import { isPreSwitchDataApplied, hasSwitchedToRaft } from './joining.ts';
import { entryAt, termAt } from './log.ts';
import type { MergingMachineState } from './merging.ts';
import type { RaftState } from './state.ts';

/**
 * A factor that scales down the timestamps of data that never reached the Raft log. A replica has
 * such data if it switched to Raft, and switches away again before its old data was merged into the
 * log.
 *
 * In the next protocol, data from the log must win over that old data under last-write-wins. Log
 * data is stamped with its Raft term, which is at least 1, so this factor brings the old timestamps
 * below 1. It is a power of two, so no precision is lost.
 */
const UNMERGED_STAMP_SCALE = 2 ** -50;

/**
 * Exports a replica's data, including uncommitted entries, for a switch to another protocol. Each
 * version's timestamp is the (term, index) of its log entry. These numbers are far smaller than
 * clock times, so writes made after the switch win over the exported data.
 */
export function exportVersions(
  state: RaftState,
  machine: StateMachine,
  kindOf: DataKindLookup = walletKindForEveryKey,
): HeldVersion[] {
  const { log, lastApplied } = state;
  const applied = machine.clone(state.machine);
  const latest = new Map<ClientId, OperationId>();
  for (const [client, { id }] of state.sessions) latest.set(client, id);
  const replaced = new Map<Key, Value>();
  for (let index = lastApplied + 1; index < log.length; index++) {
    const entry = entryAt(log, index);
    if (entry?.kind !== 'command') continue;
    const { request } = entry;
    if ((latest.get(request.client) ?? -Infinity) >= request.id) continue;
    latest.set(request.client, request.id);
    const { key } = request.op;
    const before = machine.read(applied, { f: 'read', key }).seen;
    const { outcome } = machine.apply(applied, request, index, entry.term);
    if (before && outcome === 'ok') replaced.set(key, before);
  }
  const written = machine.versions(applied).filter(({ stamp: [index] }) => index > 0);
  const preSwitchVersions =
    hasSwitchedToRaft(state) && !isPreSwitchDataApplied(state) ? state.preSwitchVersions : [];
  const taken = hasSwitchedToRaft(state) ? (applied as MergingMachineState).merged : null;
  const versions = written.map((version): HeldVersion => {
    const [index] = version.stamp;
    // Stamp each version with the term and index of the log entry that wrote it. If that entry was compacted, use the
    // term of the first remaining entry.
    const seen = replaced.get(version.key) ?? null;
    const left = {
      ...version,
      stamp: [termAt(log, Math.max(index, log.first)), index],
      seen,
    } as const;
    const { key } = version;
    const { join } = kindOf(key);
    if (!join) return left;
    return joinedWith(
      left,
      preSwitchVersions.find((own) => own.key === key),
      taken?.get(key),
      join,
    );
  });
  const known = new Set(versions.map(({ key }) => key));
  const unmerged = preSwitchVersions.filter(({ key }) => !known.has(key));
  return [...versions, ...unmerged.map(withScaledStamp)];
}

/**
 * Merges two values of a CRDT at a mode switch: the value in the Raft log, and the value that this
 * replica held before it switched to Raft.
 */
function joinedWith(
  version: HeldVersion,
  own: HeldVersion | undefined,
  taken: HeldVersion | undefined,
  join: NonNullable<DataKind['join']>,
): HeldVersion {
  const merged = joinVectors(
    taken?.merged ?? EMPTY_VERSION_VECTOR,
    own?.merged ?? EMPTY_VERSION_VECTOR,
  );
  const value = own ? { ...join(version.value, own.value), id: version.value.id } : version.value;
  return { ...version, value, merged };
}

const withScaledStamp = (version: HeldVersion): HeldVersion => ({
  ...version,
  stamp: [version.stamp[0] * UNMERGED_STAMP_SCALE, version.stamp[1]],
});
