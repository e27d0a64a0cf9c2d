/**
 * Checks the session guarantees (Terry et al. 1994) online, with one session per client. Any reply that names the
 * version it saw counts as a read, including updates. A read of version v of key k violates:
 * - read your writes, if v is older than this session's acknowledged write of k
 * - monotonic reads, if v is older than a version of k that this session has read
 * - monotonic writes, if the session has read a write w whose author had earlier written a newer k
 * - writes follow reads, if w's author had earlier read a newer k
 *
 * The last two need a version vector per session and cost O(readers x accesses), so they are checked only for the
 * first 32 clients (which include those the user controls) and are unknown for the rest.
 *
 * "Older" comes from update ancestry, or else from the servers' version order (basis "versions"); without either
 * the read is undecided. Concurrent versions are not older.
 */
import { ByKey } from '../history/by-key.ts';
import { ByOperation } from '../history/by-operation.ts';
import { ChunkedList } from '../history/chunked-list.ts';
import type { HistoryEvent, OperationRecord } from '../history/history.ts';
import { INITIAL, clientOf } from '../model.ts';
import type { ClientId, VersionId } from '../model.ts';
import { Lineage } from './lineage.ts';
import { SessionState, perGuarantee } from './session-state.ts';
import type { CompareVersions, GuaranteeState } from './session-state.ts';
import type { SessionStatus, SessionViolation } from './verdict.ts';

/** The servers' version order: negative if `a` is older than `b`; 0 or undefined if unknown. */
export type VersionOrder = (a: VersionId, b: VersionId) => number | undefined;

/**
 * Only this many clients have their reads checked for "monotonic writes" and "writes follow reads", because those
 * checks are costly.
 */
const READERS = 32;

export class SessionChecker {
  private readonly order: VersionOrder;
  private readonly readers: number;
  private lineage = new Lineage();
  private sessions: SessionState[] = [];
  /** Copy-on-write flags: true if a session's state is not shared with a clone. */
  private own: boolean[] = [];
  private keys = new ByKey<number>();
  private keyCount = 0;
  /** For each write, the number of earlier reads and writes in its session. These are its causal dependencies. */
  private origins = new ByOperation<number>();
  private found = new ChunkedList<SessionViolation>();

  constructor(order: VersionOrder = () => undefined, readers = READERS) {
    this.order = order;
    this.readers = readers;
  }

  /** Processes the next event with its operation record, and returns the violations it causes. */
  push(event: HistoryEvent, record: OperationRecord): readonly SessionViolation[] {
    const { client, op } = record;
    if (event.type === 'invoke') {
      if (op.f !== 'read') this.recordInvocation(record);
      return NOTHING;
    }
    if (event.type !== 'ok') return NOTHING;
    const key = this.keyOf(event);
    const seen = event.f === 'read' ? event.version : event.seen;
    if (event.f !== 'read' && seen !== undefined) this.lineage.link(record.id, seen);
    // A compare-and-set is not a read: its `seen` is only the version that it expected.
    const broken =
      seen === undefined || op.f === 'cas' ? NOTHING : this.read(event, client, key, seen);
    if (event.f !== 'read') this.wrote(client, key, record.id);
    return broken;
  }

  recordInvocation({ id, client }: OperationRecord): void {
    this.origins.set(id, this.at(client)?.accesses.length ?? 0);
  }

  get violations(): readonly SessionViolation[] {
    return this.found.toArray();
  }

  latest(count: number): readonly SessionViolation[] {
    const from = Math.max(0, this.found.length - count);
    return Array.from({ length: this.found.length - from }, (_, i) => this.found.at(from + i)!);
  }

  get violationCount(): number {
    return this.found.length;
  }

  status(client: ClientId): SessionStatus {
    const session = this.at(client) ?? new SessionState();
    return perGuarantee((guarantee) => session.status(guarantee));
  }

  /** When cloning a whole simulation, pass the clone's version `order`. By default, the copy shares this checker's. */
  clone(order: VersionOrder = this.order): SessionChecker {
    const copy = new SessionChecker(order, this.readers);
    copy.lineage = this.lineage.clone();
    copy.sessions = this.sessions.slice();
    copy.own = this.sessions.map(() => false);
    this.own.fill(false);
    copy.keys = this.keys.clone((number) => number);
    copy.keyCount = this.keyCount;
    copy.origins = this.origins.clone();
    copy.found = this.found.clone();
    return copy;
  }

  private read(
    event: HistoryEvent,
    client: ClientId,
    key: number,
    version: VersionId,
  ): readonly SessionViolation[] {
    const session = this.writable(client);
    let broken = NOTHING;
    for (const guaranteeState of session.allDuties) {
      const violation = this.judge(guaranteeState, event, client, key, version);
      if (!violation) continue;
      guaranteeState.violations++;
      guaranteeState.first ??= violation;
      this.found.push(violation);
      broken = [...broken, violation];
    }
    const isNew = session.duties['monotonic-reads'].raise(key, version, null, this.ageOf);
    if (isNew) session.accesses.push(key, version, false);
    this.learn(session, client, version);
    return broken;
  }

  private wrote(client: ClientId, key: number, version: VersionId): void {
    const session = this.writable(client);
    session.duties['read-your-writes'].raise(key, version, null, this.ageOf);
    session.accesses.push(key, version, true);
  }

  /**
   * Called when `client` reads `write`. The client's later reads must then reflect everything that the writer had read
   * or written before that write.
   */
  private learn(session: SessionState, client: ClientId, write: VersionId): void {
    const author = clientOf(write);
    if (write === INITIAL || author === client || client >= this.readers) return;
    const until = this.origins.get(write);
    if (until === undefined) return;
    const { accesses } = this.at(author) ?? NOBODY;
    const { duties, known } = session;
    for (let i = known[author] ?? 0; i < until; i++) {
      const guaranteeState = accesses.isWrite(i)
        ? duties['monotonic-writes']
        : duties['writes-follow-reads'];
      guaranteeState.raise(accesses.keyAt(i), accesses.versionAt(i), write, this.ageOf);
    }
    known[author] = Math.max(known[author] ?? 0, until);
  }

  /**
   * Checks one session guarantee for a read: the version returned must not be older than the guarantee allows. Returns
   * at most one violation.
   */
  private judge(
    guaranteeState: GuaranteeState,
    event: HistoryEvent,
    client: ClientId,
    key: number,
    returned: VersionId,
  ): SessionViolation | null {
    let floor = guaranteeState.floorOf(key);
    if (!floor) return null;
    guaranteeState.checked++;
    let undecided = false;
    let violation: SessionViolation | null = null;
    for (; floor; floor = floor.beside) {
      const { version: expected, via } = floor;
      const basis = this.ageOf(returned, expected);
      undecided ||= basis === 'undecided';
      if (basis !== 'values' && basis !== 'versions') continue;
      const { guarantee } = guaranteeState;
      const { index: at, time, operation: blame, service, key } = event;
      violation = {
        guarantee,
        client,
        service,
        key,
        at,
        time,
        blame,
        returned,
        expected,
        via,
        basis,
      };
    }
    if (undecided && !violation) guaranteeState.undecided++;
    return violation;
  }

  private readonly ageOf: CompareVersions = (a, b) => {
    const kinship = this.lineage.kinship(a, b);
    if (kinship === 'same') return 'same';
    if (kinship !== 'none') return kinship === 'ancestor' ? 'values' : 'newer';
    const order = this.order(a, b);
    if (order === undefined || order === 0) return 'undecided';
    return order < 0 ? 'versions' : 'newer';
  };

  private keyOf({ service, key }: HistoryEvent): number {
    let number = this.keys.get(service, key);
    if (number === undefined) this.keys.set(service, key, (number = this.keyCount++));
    return number;
  }

  private at(client: ClientId): SessionState | undefined {
    return this.sessions[client];
  }

  private writable(client: ClientId): SessionState {
    while (this.sessions.length <= client) {
      this.sessions.push(new SessionState());
      this.own.push(true);
    }
    if (!this.own[client]) {
      this.sessions[client] = this.sessions[client]!.clone();
      this.own[client] = true;
    }
    return this.sessions[client]!;
  }
}

const NOTHING: readonly SessionViolation[] = [];
const NOBODY = new SessionState();
