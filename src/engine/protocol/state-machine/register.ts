/**
 * The register state machine: a map from key to value, with read, write, update and compare-and-set. One of
 * the machines Raft can replicate; it knows nothing of logs or replicas.
 */
import type { KindOf } from '../../data/record.ts';
import { allWallets } from '../../data/wallet/record.ts';
import { INITIAL, isBare } from '../../model.ts';
import type {
  Content,
  HeldVersion,
  Key,
  Micros,
  Operation,
  ReplicaId,
  Reply,
  Request,
  StateMachine,
  Value,
} from '../../model.ts';

interface Cell {
  readonly value: Value;
  /** Log index that wrote it; 0 for the initial value. */
  readonly index: number;
}

/** The applied value of each key. Values are immutable, so a clone shares them. */
export interface Registers {
  readonly cells: Map<Key, Cell>;
}

interface Under {
  readonly kindOf: KindOf;
  /** In whose name changes are made. */
  readonly replica: ReplicaId;
}

const ABSENT: Value = { id: INITIAL, data: null };
const NOBODY: Reply['answeredBy'] = [];

const valueOf = (state: Registers, key: Key): Value => state.cells.get(key)?.value ?? ABSENT;

function answer(state: Registers, op: Operation): Reply {
  const seen = valueOf(state, op.key);
  return { outcome: 'ok', seen, answeredBy: NOBODY };
}

/** What an operation leaves behind, or why it leaves nothing. */
function outcomeOf(
  { id, client, shown }: Request,
  op: Exclude<Operation, { f: 'read' }>,
  seen: Value,
  { kindOf, replica }: Under,
): Content | 'mismatch' | 'insufficient' {
  if (op.f === 'update') {
    const at = shown ? { replica, id, client, shown } : { replica, id, client };
    return kindOf(op.key).change(seen, op.change, at) ?? 'insufficient';
  }
  if (op.f === 'cas') return op.expected === seen.id ? { data: op.data } : 'mismatch';
  const { f: _, key: __, ...content } = op;
  return content;
}

/** More than a log has terms; times of a run leave room for them in a number. */
const TERMS = 2 ** 16;

/**
 * In whose name a log's changes are made, its term to be added: no copy's, and no other log's. What a leader
 * wrote and never got confirmed is thus told from what the next one wrote in its place.
 */
export const writerOf = (copies: number, since: Micros): ReplicaId => copies + since * TERMS;

function applyOperation(state: Registers, request: Request, index: number, under: Under): Reply {
  const { id, op } = request;
  if (op.f === 'read') return answer(state, op);
  const seen = valueOf(state, op.key);
  const left = outcomeOf(request, op, seen, under);
  if (left === 'insufficient') {
    const limited = op.f === 'update' && under.kindOf(op.key).limited?.(seen, op.change);
    if (limited) return { outcome: 'failed', ...limited, answeredBy: NOBODY };
    return { outcome: 'declined', why: left, seen, answeredBy: NOBODY };
  }
  if (left === 'mismatch') return { outcome: 'failed', why: left, seen, answeredBy: NOBODY };
  const { data } = left;
  state.cells.set(op.key, { value: isBare(left) ? { id, data } : { id, ...left }, index });
  // A blind write asserts nothing about the value it replaced.
  if (data === null) return { outcome: 'ok', answeredBy: NOBODY };
  if (op.f === 'write') return { outcome: 'ok', data, answeredBy: NOBODY };
  if (isBare(left)) return { outcome: 'ok', seen, data, answeredBy: NOBODY };
  const { data: _, ...more } = left;
  return { outcome: 'ok', seen, data, ...more, answeredBy: NOBODY };
}

/** What a replica made of an entry. */
interface Applied {
  readonly request: Request;
  readonly term: number;
  readonly index: number;
  readonly seen: Value;
  readonly cell: Cell | undefined;
  readonly reply: Reply;
}

const RECENT = 128;

const isSame = (a: Value, b: Value): boolean =>
  a === b || (a.id === b.id && a.data === b.data && a.is === b.is && a.mark === b.mark);

/**
 * All replicas apply the same entry to the same value within moments, and keep what comes of it. So the latest
 * results are handed out again; as they never change, nobody can tell.
 */
function sharing(kindOf: KindOf, writer: ReplicaId): StateMachine<Registers>['apply'] {
  const recent = new Array<Applied | undefined>(RECENT);
  return (state, request, index, term) => {
    const { key } = request.op;
    const before = state.cells.get(key);
    const seen = before?.value ?? ABSENT;
    const known = recent[index & (RECENT - 1)];
    const isKnown = known?.request === request && known.index === index && known.term === term;
    if (isKnown && isSame(known.seen, seen)) {
      if (known.cell) state.cells.set(key, known.cell);
      return known.reply;
    }
    const reply = applyOperation(state, request, index, { kindOf, replica: writer + term });
    const after = state.cells.get(key);
    const cell = after === before ? undefined : after;
    recent[index & (RECENT - 1)] = { request, term, index, seen, cell, reply };
    return reply;
  };
}

/** A register per key, starting from the numbers that the scenario gives. `writer`: see `writerOf`. */
export function createRegisters(
  initial: Readonly<Record<Key, number>>,
  kindOf: KindOf = allWallets,
  writer: ReplicaId = 0,
): StateMachine<Registers> {
  const first = (): Registers => ({
    cells: new Map(
      Object.entries(initial).map(([key, data]) => [
        key,
        { value: { id: INITIAL, ...kindOf(key).initial(data) }, index: 0 },
      ]),
    ),
  });
  return {
    initial: first,
    // Calls of flows arrive in any order, which sessions do not allow; their kinds of data know them by id.
    remembers: ({ op }) =>
      op.f === 'update' && op.change.kind === 'act' && kindOf(op.key).serves !== undefined,
    apply: sharing(kindOf, writer),
    read: answer,
    clone: (state) => ({ cells: new Map(state.cells) }),
    snapshot: (state): readonly (readonly [Key, Cell])[] => [...state.cells],
    restore: (snapshot) => ({ cells: new Map(snapshot as readonly (readonly [Key, Cell])[]) }),
    versions: (state) => [...state.cells.keys()].map((key) => versionOf(state, key)!),
    versionOf,
  };
}

function versionOf({ cells }: Registers, key: Key): HeldVersion | undefined {
  const cell = cells.get(key);
  return cell && { key, value: cell.value, stamp: [cell.index, 0] };
}
