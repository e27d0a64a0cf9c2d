/**
 * The register state machine: a key-value map with read, write, update and compare-and-set. It
 * knows nothing of logs or replicas.
 */
import { recordBase } from '../../causality/provenance.ts';
import type { DataKindLookup } from '../../datatypes/record.ts';
import { walletKindForEveryKey } from '../../datatypes/wallet/record.ts';
import { INITIAL_VERSION_ID, hasOnlyData } from '../../model.ts';
import type {
  Content,
  HeldVersion,
  Key,
  Micros,
  Operation,
  ReplicaId,
  Reply,
  Request,
  Value,
} from '../../model.ts';
import type { StateMachine } from './types.ts';

interface Cell {
  readonly value: Value;
  /** Log index of the write; 0 for the initial value. */
  readonly logIndex: number;
}

export interface RegisterMachineState {
  readonly cells: Map<Key, Cell>;
}

interface ApplyContext {
  readonly kindOf: DataKindLookup;
  /** The id of the replica to which changes to a CRDT are attributed. */
  readonly replica: ReplicaId;
}

const ABSENT: Value = { id: INITIAL_VERSION_ID, data: null };
const NO_REPLICAS: Reply['answeredBy'] = [];

const valueOf = (state: RegisterMachineState, key: Key): Value =>
  state.cells.get(key)?.value ?? ABSENT;

function answer(state: RegisterMachineState, op: Operation): Reply {
  const seen = valueOf(state, op.key);
  return { outcome: 'ok', seen, answeredBy: NO_REPLICAS };
}

function outcomeOf(
  { id, client, shown }: Request,
  op: Exclude<Operation, { f: 'read' }>,
  seen: Value,
  { kindOf, replica }: ApplyContext,
): Content | 'mismatch' | 'insufficient' {
  if (op.f === 'update') {
    const at = shown ? { replica, id, client, shown } : { replica, id, client };
    return kindOf(op.key).change(seen, op.change, at) ?? 'insufficient';
  }
  if (op.f === 'cas') return op.expected === seen.id ? { data: op.data } : 'mismatch';
  const { f: _, key: __, ...content } = op;
  return content;
}

/** Upper bound on the number of Raft terms. `crdtAuthorIdBase` uses it to give each term its own CRDT author id. */
const TERMS = 2 ** 16;

/**
 * A CRDT records each change under an author id, which is normally the replica's id. Under Raft,
 * the author id is instead a base number plus the leader's term.
 *
 * Returns that base number for a Raft log that began at time `since`. The resulting ids never clash
 * with replica ids, or with the ids of a log that began at another time.
 */
export const crdtAuthorIdBase = (replicaCount: number, since: Micros): ReplicaId =>
  replicaCount + since * TERMS;

function applyOperation(
  state: RegisterMachineState,
  request: Request,
  logIndex: number,
  context: ApplyContext,
): Reply {
  const { id, op } = request;
  if (op.f === 'read') return answer(state, op);
  const seen = valueOf(state, op.key);
  const result = outcomeOf(request, op, seen, context);
  if (result === 'insufficient') {
    const limited = op.f === 'update' && context.kindOf(op.key).limited?.(seen, op.change);
    if (limited) return { outcome: 'failed', ...limited, answeredBy: NO_REPLICAS };
    return { outcome: 'declined', why: result, seen, answeredBy: NO_REPLICAS };
  }
  if (result === 'mismatch')
    return { outcome: 'failed', why: result, seen, answeredBy: NO_REPLICAS };
  const { data } = result;
  const value = hasOnlyData(result) ? { id, data } : { id, ...result };
  if (op.f === 'update') recordBase(value, seen);
  state.cells.set(op.key, { value, logIndex });
  // Replies to deletes and blind writes omit `seen`, because those operations do not read the value
  // that they replace.
  if (data === null) return { outcome: 'ok', answeredBy: NO_REPLICAS };
  if (op.f === 'write') return { outcome: 'ok', data, answeredBy: NO_REPLICAS };
  if (hasOnlyData(result)) return { outcome: 'ok', seen, data, answeredBy: NO_REPLICAS };
  const { data: _, ...more } = result;
  return { outcome: 'ok', seen, data, ...more, answeredBy: NO_REPLICAS };
}

interface Applied {
  readonly request: Request;
  readonly term: number;
  readonly index: number;
  readonly seen: Value;
  readonly cell: Cell | undefined;
  readonly reply: Reply;
}

const APPLY_CACHE_SIZE = 128;

const isSame = (a: Value, b: Value): boolean =>
  a === b || (a.id === b.id && a.data === b.data && a.is === b.is && a.mark === b.mark);

/**
 * Returns an `apply` function that caches recent results. Every replica applies the same commands,
 * so each computation is soon repeated.
 */
function cachedApply(
  kindOf: DataKindLookup,
  writer: ReplicaId,
): StateMachine<RegisterMachineState>['apply'] {
  const recent = new Array<Applied | undefined>(APPLY_CACHE_SIZE);
  return (state, request, index, term) => {
    const { key } = request.op;
    const before = state.cells.get(key);
    const seen = before?.value ?? ABSENT;
    const known = recent[index & (APPLY_CACHE_SIZE - 1)];
    const isKnown = known?.request === request && known.index === index && known.term === term;
    if (isKnown && isSame(known.seen, seen)) {
      if (known.cell) state.cells.set(key, known.cell);
      return known.reply;
    }
    const reply = applyOperation(state, request, index, { kindOf, replica: writer + term });
    const after = state.cells.get(key);
    const cell = after === before ? undefined : after;
    recent[index & (APPLY_CACHE_SIZE - 1)] = { request, term, index, seen, cell, reply };
    return reply;
  };
}

export function createRegisterMachine(
  initial: Readonly<Record<Key, number>>,
  kindOf: DataKindLookup = walletKindForEveryKey,
  writer: ReplicaId = 0,
): StateMachine<RegisterMachineState> {
  const first = (): RegisterMachineState => ({
    cells: new Map(
      Object.entries(initial).map(([key, data]) => [
        key,
        { value: { id: INITIAL_VERSION_ID, ...kindOf(key).initial(data) }, logIndex: 0 },
      ]),
    ),
  });
  return {
    initial: first,
    // Raft's client sessions remember only each client's latest request, but calls from another
    // service (`act`) arrive out of order. So the data type deduplicates those calls itself.
    deduplicates: ({ op }) =>
      op.f === 'update' && op.change.kind === 'act' && kindOf(op.key).serves !== undefined,
    apply: cachedApply(kindOf, writer),
    read: answer,
    clone: (state) => ({ cells: new Map(state.cells) }),
    snapshot: (state): readonly (readonly [Key, Cell])[] => [...state.cells],
    restore: (snapshot) => ({ cells: new Map(snapshot as readonly (readonly [Key, Cell])[]) }),
    versions: (state) => [...state.cells.keys()].map((key) => versionOf(state, key)!),
    versionOf,
  };
}

function versionOf({ cells }: RegisterMachineState, key: Key): HeldVersion | undefined {
  const cell = cells.get(key);
  return cell && { key, value: cell.value, stamp: [cell.logIndex, 0] };
}
