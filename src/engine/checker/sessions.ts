/**
 * The session guarantees (Terry et al. 1994), live, per client, from the history. A
 * session is a client: all it asks, one thing at a time. Each answer that names the version it saw
 * is a read, that of an update or a declined update too. A read of version v of key k breaks
 *
 *   read your writes     v is older than a write of k that this session was told had succeeded
 *   monotonic reads      v is older than a version of k that this session has read
 *   monotonic writes     the session had read a write w2 of another; that one's earlier acknowledged
 *                        write of k is newer than v
 *   writes follow reads  the same, with a version of k that w2's maker had read before it made w2
 *
 * What a session's writes rest on is a prefix of its deeds, so a reader keeps one number per other
 * client (a version vector of sessions) and takes over what is new in a prefix once. That costs
 * readers x deeds: the last two are judged for the first 32 clients (phones come first), and stay
 * unknown for the rest of a crowd.
 *
 * Older: by values, where answers say that one version was made from the other; else by the order
 * the servers give versions, if there is one (basis "versions"); else it is not judged, and counted
 * as undecided. Concurrent versions are not older.
 */
import { ByKey } from '../history/by-key.ts';
import { ByOperation } from '../history/by-operation.ts';
import { ChunkedList } from '../history/chunked-list.ts';
import type { HistoryEvent, OperationRecord } from '../history/history.ts';
import { INITIAL, clientOf } from '../model.ts';
import type { ClientId, VersionId } from '../model.ts';
import { Lineage } from './lineage.ts';
import { SessionState, perGuarantee } from './session-state.ts';
import type { Ages, Duty } from './session-state.ts';
import type { SessionStatus, SessionViolation } from './verdict.ts';

/** Below 0: `a` is older than `b` by the servers' order; 0 or undefined: it does not tell. */
export type VersionOrder = (a: VersionId, b: VersionId) => number | undefined;

/** Live, so many clients' reads are held against what others' writes rest on. */
const READERS = 32;

export class SessionChecker {
  private readonly order: VersionOrder;
  private readonly readers: number;
  private lineage = new Lineage();
  private sessions: SessionState[] = [];
  /** Whether a session's state belongs to this checker alone. */
  private own: boolean[] = [];
  /** Numbers of the keys, in the order of their first answers. */
  private keys = new ByKey<number>();
  private keyCount = 0;
  /** By write: how many deeds its session had done when it set out. */
  private origins = new ByOperation<number>();
  private found = new ChunkedList<SessionViolation>();

  constructor(order: VersionOrder = () => undefined, readers = READERS) {
    this.order = order;
    this.readers = readers;
  }

  /** Takes the next event of the run, with its record; returns what it broke. */
  push(event: HistoryEvent, record: OperationRecord): readonly SessionViolation[] {
    const { client, op } = record;
    if (event.type === 'invoke') {
      if (op.f !== 'read') this.setOut(record);
      return NOTHING;
    }
    if (event.type !== 'ok') return NOTHING;
    const key = this.keyOf(event);
    const seen = event.f === 'read' ? event.version : event.seen;
    if (event.f !== 'read' && seen !== undefined) this.lineage.link(record.id, seen);
    // A cas says what it expected, which need not be what this session had read before.
    const broken =
      seen === undefined || op.f === 'cas' ? NOTHING : this.read(event, client, key, seen);
    if (event.f !== 'read') this.wrote(client, key, record.id);
    return broken;
  }

  /** The same for the invocation of a change. */
  setOut({ id, client }: OperationRecord): void {
    this.origins.set(id, this.at(client)?.deeds.length ?? 0);
  }

  /** Everything found so far, in order. */
  get violations(): readonly SessionViolation[] {
    return this.found.toArray();
  }

  /** The newest of them, in order. */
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

  /** `order` takes the place of this checker's, which belongs to the run that is left. */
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
    for (const duty of session.allDuties) {
      const violation = this.judge(duty, event, client, key, version);
      if (!violation) continue;
      duty.violations++;
      duty.first ??= violation;
      this.found.push(violation);
      broken = [...broken, violation];
    }
    const isNews = session.duties['monotonic-reads'].raise(key, version, null, this.ageOf);
    if (isNews) session.deeds.push(key, version, false);
    this.learn(session, client, version);
    return broken;
  }

  private wrote(client: ClientId, key: number, version: VersionId): void {
    const session = this.writable(client);
    session.duties['read-your-writes'].raise(key, version, null, this.ageOf);
    session.deeds.push(key, version, true);
  }

  /** The session has read a write: what its maker had done and read by then now binds it, too. */
  private learn(session: SessionState, client: ClientId, write: VersionId): void {
    const maker = clientOf(write);
    if (write === INITIAL || maker === client || client >= this.readers) return;
    const until = this.origins.get(write);
    if (until === undefined) return;
    const { deeds } = this.at(maker) ?? NOBODY;
    const { duties, known } = session;
    for (let i = known[maker] ?? 0; i < until; i++) {
      const duty = deeds.isWrite(i) ? duties['monotonic-writes'] : duties['writes-follow-reads'];
      duty.raise(deeds.keyAt(i), deeds.versionAt(i), write, this.ageOf);
    }
    known[maker] = Math.max(known[maker] ?? 0, until);
  }

  /** At most one violation of a guarantee per read: the earliest floor that it went behind. */
  private judge(
    duty: Duty,
    event: HistoryEvent,
    client: ClientId,
    key: number,
    returned: VersionId,
  ): SessionViolation | null {
    let floor = duty.floorOf(key);
    if (!floor) return null;
    duty.checked++;
    let undecided = false;
    let violation: SessionViolation | null = null;
    for (; floor; floor = floor.beside) {
      const { version: expected, via } = floor;
      const basis = this.ageOf(returned, expected);
      undecided ||= basis === 'undecided';
      if (basis !== 'values' && basis !== 'versions') continue;
      const { guarantee } = duty;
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
    if (undecided && !violation) duty.undecided++;
    return violation;
  }

  private readonly ageOf: Ages = (a, b) => {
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
