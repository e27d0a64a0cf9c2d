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
import type { LossList } from './loss-list.ts';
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
   * Only the updates that were invoked after this event index can count as missing from the
   * version.
   *
   * The limit matters if the version is a blind write (a write that reads nothing), or descends
   * from one. A blind write may rightly overwrite any update that began before the blind write
   * ended. Lacking such an update is therefore not an anomaly. The limit is Infinity if the
   * version's ancestry is not known.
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
   * Tells which cached summaries are out of date. A summary covers one confirmed write and the
   * writes before it. It goes out of date when any of them becomes lost, or stops being lost.
   *
   * Item i is the "time" of the last such change among the confirmed writes 0 to i. Time is
   * measured as the length of `losses.changes`. The summary for write i is invalid if its
   * `summarizedAt` is smaller than item i.
   */
  readonly changedAt: number[];
  /**
   * Where the next update of `changedAt` must start. Some writes may have become lost, or stopped
   * being lost, since the last update. This is the event index at which the earliest of them was
   * confirmed, or Infinity if there are none.
   */
  earliestChange: number;
}

type VersionWithEntry = readonly [VersionId, VersionEntry];

/** The latest entries of each key, from which a clone's cache starts. */
export type CacheSnapshot = ServiceKeyMap<readonly VersionWithEntry[]>;

/** A snapshot has this many entries of each key. Most new versions are built on one of those. */
const RECENT_ENTRIES = 6;

export class MissingWritesFinder {
  private readonly holdings: ReplicaHoldings;
  private readonly losses: LossList;
  private readonly switches: ModeSwitches;
  private readonly rolledBack = new OperationMap<true>();
  private readonly keys: ServiceKeyMap<KeyState>;
  private changesRead: number;

  /**
   * `inherited` is the result of `snapshot` on the finder of the original simulation, if this
   * simulation is a clone.
   */
  constructor(
    holdings: ReplicaHoldings,
    losses: LossList,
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
   * Returns the version whose ancestry shows what an answer lacks. That is normally the version
   * that the answer read.
   *
   * But the ancestry graph may not contain that version: when a replicated log applies several
   * writes in one step, only the last is recorded. This method then substitutes another version
   * from the log, which some replica holds. A log skips none of its own writes, so its versions can
   * lack only writes from before the switch to the log. They all lack the same ones, so any of them
   * will do.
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
    // The ancestor's entry lists the writes that the ancestor lacks. `version` may include some of
    // them, namely the writes on the path from the ancestor to `version`. So reuse the list only up
    // to `keptUntil`, the earliest confirmation of a write on that path.
    let keptUntil = Infinity;
    let ancestor: VersionEntry | undefined;
    // Walk up the chain of versions. Limit the number of steps, because a retry across a mode
    // switch can create a cycle in the chain.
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
      // Consider only updates, and skip those in the current replicated log, because their ancestry
      // is incomplete. Nothing is missed by that: a log orders its writes, so `StalenessMeter`
      // already detects a read that lacks one.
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
      summary = withWrite(summary, node.write, isLost);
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

function balanceChangeOf({ op }: OperationRecord): number | null {
  if (op.f !== 'update' || op.change.kind === 'act') return null;
  return op.change.kind === 'pay' ? -op.change.amount : op.change.amount;
}

/**
 * Returns the summary `earlier` extended by one more write, which was confirmed after all writes in
 * `earlier`.
 */
function withWrite(
  earlier: MissingWritesSummary | null,
  write: OperationRecord,
  isLost: boolean,
): MissingWritesSummary {
  const change = balanceChangeOf(write);
  const surviving = isLost ? 0 : 1;
  if (!earlier) return { surviving, oldest: write, example: write, balanceChange: change };
  const total = earlier.balanceChange;
  // Choose the write to show as the example. Prefer a write that is not lost, because that is what
  // makes the answer stale. After that, prefer the user's own write, and then the latest write.
  const isFirstSurvivor = !isLost && earlier.surviving === 0;
  const isEqual = isLost === (earlier.surviving === 0);
  const isExample = isFirstSurvivor || (isEqual && (write.byHand || !earlier.example.byHand));
  return {
    surviving: earlier.surviving + surviving,
    oldest: isFirstSurvivor ? write : earlier.oldest,
    example: isExample ? write : earlier.example,
    balanceChange: total === null || change === null ? null : total + change,
  };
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
