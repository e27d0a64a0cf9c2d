/**
 * Finds the confirmed updates that are missing from the answer to a request. An update is missing
 * if it was confirmed before the request began, and yet is not an ancestor of the version that the
 * request read.
 *
 * Walking a version's ancestry for every answer would take quadratic time. So each version that was
 * read gets a cache entry, which holds a linked list of the updates that the version lacks. The
 * most recently confirmed update comes first. A new version reuses the tail of its parent's list,
 * so only the updates that were confirmed later have to be examined.
 *
 * Each list node also caches a summary of its tail. The summary is recomputed only if a write in
 * the tail becomes lost, or stops being lost.
 *
 * All the data here can be rebuilt from the history, the ancestry and the list of lost writes. A
 * clone of the simulation inherits only the latest entries, which save it from walking the whole
 * ancestry for its first answer. The other entries are dropped, so no result may depend on what is
 * cached.
 */
import { binarySearchFirst } from '../../bisect.ts';
import { ServiceKeyMap } from '../../history/by-key.ts';
import { OperationMap } from '../../history/by-operation.ts';
import type { ReadonlyChunkedList } from '../../history/chunked-list.ts';
import type { OperationRecord } from '../../history/history.ts';
import type { History } from '../../history/recorder.ts';
import { INITIAL_VERSION_ID } from '../../model.ts';
import type { VersionId } from '../../model.ts';
import type { MissingWritesSummary } from '../measures.ts';
import type { ReplicaHoldings } from './holdings.ts';
import type { LostWriteList } from './loss-list.ts';
import { withMissingWrite } from './missing-summary.ts';
import type { ModeSwitches } from './mode-switches.ts';

/** The confirmed writes of one key, in the order of their confirmation. */
type Confirmed = ReadonlyChunkedList<OperationRecord>;

interface ListNode {
  readonly write: OperationRecord;
  /** The write's index among the confirmed writes of its key. */
  readonly position: number;
  readonly earlier: ListNode | null;
  /**
   * The cached summary of this node and all earlier nodes. It is valid unless any of their writes
   * became lost, or stopped being lost, after `summarizedAt`.
   */
  summary: MissingWritesSummary | null;
  summarizedAt: number;
}

interface VersionEntry {
  /** The number of the key's confirmed writes that have been examined for this version. */
  examined: number;
  list: ListNode | null;
  /**
   * An update counts as missing from this version only if it was invoked after this event index.
   *
   * If the version is a blind write (a write that reads nothing) or descends from one, this is the
   * index at which the blind write ended. A blind write may legitimately overwrite any update that
   * began before then. The value is Infinity if the version's ancestry is not known.
   */
  readonly countsAfter: number;
}

interface KeyState {
  /**
   * The entry of each version of this key. Entries are stored per key, because the initial versions
   * of all keys share one id.
   */
  readonly entries: Map<VersionId, VersionEntry>;
  /** The entries that were created last, oldest first. */
  readonly recent: VersionWithEntry[];
  /**
   * Used to detect outdated summaries. The summary of confirmed write i covers writes 0 to i, and
   * becomes outdated when one of them is lost or restored.
   *
   * `changedAt[i]` is the length that the log `losses.changes` had after the last such change. The
   * summary of write i is outdated if its `summarizedAt` is less than `changedAt[i]`.
   */
  readonly changedAt: number[];
  /**
   * Marks where `changedAt` must be refreshed from. Among the writes that were lost or restored
   * since the last refresh, this is the event index of the earliest confirmation. It is Infinity if
   * there are no such writes.
   */
  earliestChange: number;
}

type VersionWithEntry = readonly [VersionId, VersionEntry];

/** The latest entries of each key, from which a clone's cache starts. */
export type CacheSnapshot = ServiceKeyMap<readonly VersionWithEntry[]>;

/**
 * The number of cache entries per key that a clone of the simulation inherits. Most new versions
 * descend directly from one of these few recent versions.
 */
const RECENT_ENTRIES = 6;

export class MissingWritesFinder {
  private readonly holdings: ReplicaHoldings;
  private readonly losses: LostWriteList;
  private readonly switches: ModeSwitches;
  private readonly rolledBack = new OperationMap<true>();
  private readonly keys: ServiceKeyMap<KeyState>;
  private changesRead: number;

  /**
   * If the simulation is a clone, pass the original finder's `snapshot()` as `inherited`, to
   * prefill the cache.
   */
  constructor(
    holdings: ReplicaHoldings,
    losses: LostWriteList,
    switches: ModeSwitches,
    inherited: CacheSnapshot | null,
  ) {
    this.holdings = holdings;
    this.losses = losses;
    this.switches = switches;
    this.changesRead = losses.changes.length;
    for (const { version } of switches.rolledBackEarlier) this.rolledBack.set(version, true);
    this.keys = inherited?.clone(createKeyState) ?? new ServiceKeyMap();
  }

  /**
   * Returns the latest cache entries, for a clone to start from. The entries' linked lists are not
   * copied until the clone uses them.
   */
  snapshot(): CacheSnapshot {
    return this.keys.clone(({ recent }) =>
      recent.map(([version, entry]) => [version, { ...entry }]),
    );
  }

  /**
   * Returns a summary of the confirmed updates that `answer` lacks. Call it when the operation
   * completes. Returns null if nothing is missing, or if the ancestry of the version read is not
   * known.
   */
  of(answer: OperationRecord, confirmed: Confirmed, history: History): MissingWritesSummary | null {
    const key = this.stateOf(answer);
    const version = this.versionReadBy(answer, history);
    const entry = key.entries.get(version) ?? this.inherit(key, version, confirmed, history);
    if (entry.examined < confirmed.length) this.examine(entry, version, confirmed);
    const list = confirmedBefore(entry.list, answer.invokedIndex);
    if (!list) return null;
    this.readLossChanges(key, confirmed, history);
    return this.summarize(key, list);
  }

  private stateOf({ service, op }: OperationRecord): KeyState {
    let state = this.keys.get(service, op.key);
    if (!state) {
      state = createKeyState([]);
      this.keys.set(service, op.key, state);
    }
    return state;
  }

  /**
   * Returns the version whose ancestors should be searched to find the updates that `answer` lacks.
   * This is normally the version that `answer` read.
   *
   * That version may be absent from the ancestry graph, because when a replicated log (Raft)
   * applies several writes in one step, only the last is recorded. The method then returns another
   * version from the log, one that a replica holds. This gives the same result: a log never skips
   * its own writes, so all its versions lack the same updates, which date from before the service
   * switched to the log.
   */
  private versionReadBy(answer: OperationRecord, history: History): VersionId {
    const { holdings } = this;
    const version = holdings.attempts.find(answer.seen!);
    if (!this.switches.hasAny || holdings.ancestry.hasAppeared(version)) return version;
    const held = holdings.heldVersions(holdings.slotsOf(answer), answer.op.key);
    return held.find((other) => this.isInLog(history.operation(other))) ?? version;
  }

  private isInLog(write: OperationRecord | undefined): boolean {
    return write !== undefined && this.switches.hasAny && this.switches.wentThroughLog(write);
  }

  /**
   * Creates the cache entry of `version`. The entry is derived from that of the nearest ancestor
   * that already has one.
   */
  private inherit(
    { entries, recent }: KeyState,
    version: VersionId,
    confirmed: Confirmed,
    history: History,
  ): VersionEntry {
    const { ancestry, attempts } = this.holdings;
    // The cache entry of `ancestor` lists the writes that it lacks. `version` lacks them too,
    // except for the writes on the path between `ancestor` and `version`. `keptUntil` is the event
    // index at which the earliest write on that path was confirmed, so the list can be reused up to
    // there.
    let keptUntil = Infinity;
    let ancestor: VersionEntry | undefined;
    // Walk up through the ancestors of `version`. Limit the number of steps, because an update that
    // is retried after the service switches replication mode can create a cycle in the ancestry.
    for (let at = version, steps = 0; !(ancestor = entries.get(at)); steps++) {
      const write = history.operation(attempts.operationOf(at));
      const parents = ancestry.parentsOf(at);
      const isInLog = this.isInLog(write);
      const parent = (isInLog ? undefined : ancestry.baseOf(at)) ?? parents[0];
      if (write?.op.f !== 'update' || parent === undefined || steps > 2 * history.length) {
        ancestor = rootEntry(at, write);
        // If the chain starts at a write that has not finished, return the entry without caching
        // it. Its `countsAfter` depends on when that write ends, so it may still change.
        if (write?.outcome === null) return ancestor;
        break;
      }
      if (parents.length > 1 && !isInLog) keptUntil = 0;
      else if (write.outcome === 'ok') keptUntil = Math.min(keptUntil, write.finishedIndex);
      at = parent;
    }
    const entry = {
      examined: Math.min(ancestor.examined, positionAt(confirmed, keptUntil)),
      list: confirmedBefore(ancestor.list, keptUntil),
      countsAfter: ancestor.countsAfter,
    };
    entries.set(version, entry);
    recent.push([version, entry]);
    if (recent.length > RECENT_ENTRIES) recent.shift();
    return entry;
  }

  /** Extends the entry's list by the updates that were confirmed since it was last examined. */
  private examine(entry: VersionEntry, version: VersionId, confirmed: Confirmed): void {
    const { ancestry, attempts } = this.holdings;
    const from = entry.examined;
    entry.examined = confirmed.length;
    if (entry.countsAfter === Infinity) return;
    const positions: number[] = [];
    for (let position = from; position < confirmed.length; position++) {
      const write = confirmed.at(position)!;
      // Consider only updates. Skip those that went through the current replicated log, because
      // their ancestry is incomplete. A read that lacks one of them is still detected: the log
      // orders its writes, so `StalenessMeter` reports the read as stale.
      const counts = write.op.f === 'update' && !this.isInLog(write);
      if (counts && write.id !== version && write.invokedIndex > entry.countsAfter)
        positions.push(position);
    }
    if (positions.length === 0) return;
    const candidates = new Set(positions.flatMap((at) => attempts.of(confirmed.at(at)!.id)));
    const included = new Set(
      ancestry.ancestorsAmong(candidates, version).map((found) => attempts.operationOf(found)),
    );
    for (const position of positions) {
      const write = confirmed.at(position)!;
      if (included.has(write.id)) continue;
      entry.list = { write, position, earlier: entry.list, summary: null, summarizedAt: 0 };
    }
  }

  /**
   * Invalidates the cached summaries that contain a write that has since become lost, or stopped
   * being lost.
   */
  private readLossChanges(key: KeyState, confirmed: Confirmed, history: History): void {
    const { changes } = this.losses;
    while (this.changesRead < changes.length) {
      const write = history.operation(changes.at(this.changesRead++)!)!;
      const state = this.stateOf(write);
      state.earliestChange = Math.min(state.earliestChange, write.finishedIndex);
    }
    const { changedAt } = key;
    while (changedAt.length < confirmed.length) changedAt.push(0);
    if (key.earliestChange === Infinity) return;
    changedAt.fill(this.changesRead, positionAt(confirmed, key.earliestChange));
    key.earliestChange = Infinity;
  }

  private summarize({ changedAt }: KeyState, list: ListNode): MissingWritesSummary {
    const outdated: ListNode[] = [];
    let node: ListNode | null = list;
    while (node && (!node.summary || node.summarizedAt < changedAt[node.position]!)) {
      outdated.push(node);
      node = node.earlier;
    }
    let summary = node?.summary ?? null;
    for (node = outdated.pop() ?? null; node; node = outdated.pop() ?? null) {
      const { id } = node.write;
      const isLost = this.losses.isListed(id) || this.rolledBack.get(id) === true;
      summary = withMissingWrite(summary, node.write, isLost);
      node.summary = summary;
      node.summarizedAt = this.changesRead;
    }
    return summary!;
  }
}

/**
 * Creates the entry of a version that was not built on another version: the initial value, a blind
 * write, or a version of unknown origin.
 */
function rootEntry(version: VersionId, write: OperationRecord | undefined): VersionEntry {
  if (version === INITIAL_VERSION_ID) return { examined: 0, list: null, countsAfter: -1 };
  const isConfirmedBlindWrite = write?.outcome === 'ok' && write.op.f !== 'update';
  const countsAfter = isConfirmedBlindWrite ? write.finishedIndex : Infinity;
  return { examined: 0, list: null, countsAfter };
}

/** Returns the part of a list whose writes were confirmed before the event index `index`. */
function confirmedBefore(list: ListNode | null, index: number): ListNode | null {
  while (list && list.write.finishedIndex >= index) list = list.earlier;
  return list;
}

/** Returns the number of writes that were confirmed before the event index `index`. */
function positionAt(confirmed: Confirmed, index: number): number {
  return binarySearchFirst(0, confirmed.length, (at) => confirmed.at(at)!.finishedIndex >= index);
}

/**
 * Copies a list for a clone of the simulation. The summaries are left out, because the clone may go
 * on to lose different writes. `copiedNodes` maps each node to its copy, so that lists with a
 * common tail still share it afterwards.
 */
function copyList(list: ListNode | null, copiedNodes: Map<ListNode, ListNode>): ListNode | null {
  const uncopied: ListNode[] = [];
  for (; list && !copiedNodes.has(list); list = list.earlier) uncopied.push(list);
  let copy = list && copiedNodes.get(list)!;
  for (const node of uncopied.reverse()) {
    const { write, position } = node;
    copy = { write, position, earlier: copy, summary: null, summarizedAt: 0 };
    copiedNodes.set(node, copy);
  }
  return copy;
}

/** Creates the cache of one key, starting with copies of the given entries. */
function createKeyState(inherited: readonly VersionWithEntry[]): KeyState {
  const copiedNodes = new Map<ListNode, ListNode>();
  const recent = inherited.map(([version, entry]): VersionWithEntry => [
    version,
    { ...entry, list: copyList(entry.list, copiedNodes) },
  ]);
  return { entries: new Map(recent), recent, changedAt: [], earliestChange: Infinity };
}
