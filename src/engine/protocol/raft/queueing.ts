/**
 * Wraps Raft so that a request waits for a leader until its client gives up, as in etcd. A write
 * that may already be in the log is not retried. Its client just times out.
 */
import type {
  ClientId,
  Micros,
  OperationId,
  StepEffects,
  Protocol,
  ReplicaId,
  Reply,
  Request,
} from '../../model.ts';
import { createDelegatingEffects } from '../delegate-out.ts';
import type { RaftState, RaftTypes } from './state.ts';

interface PendingRequest {
  readonly request: Request;
  readonly deadline: Micros;
  /**
   * Raft's latest refusal of this request, with the term and leader at the time of the refusal. It
   * is set while the request waits to be retried.
   */
  readonly lastRefusal?: {
    readonly reply: Reply;
    readonly term: number;
    readonly leader: ReplicaId | null;
  };
}

interface QueueingState extends RaftState {
  readonly pendingRequests: Map<OperationId, PendingRequest>;
}

function armTimer(
  { pendingRequests }: QueueingState,
  now: Micros,
  out: StepEffects<RaftTypes>,
): void {
  let next = Infinity;
  for (const { deadline, lastRefusal } of pendingRequests.values())
    if (lastRefusal) next = Math.min(next, deadline);
  const wait = Math.max(1, next - now);
  if (next < Infinity) out.setTimer('request', wait, wait);
}

/**
 * Wraps `out` to catch the refusals that Raft sends for lack of a leader. The refused request is
 * queued until its deadline instead.
 */
function queueing(
  state: QueueingState,
  now: Micros,
  out: StepEffects<RaftTypes>,
): StepEffects<RaftTypes> {
  const hasTime = (id: OperationId): boolean =>
    now < (state.pendingRequests.get(id)?.deadline ?? now);
  return {
    ...createDelegatingEffects(out),
    note: (note) => {
      if (note.kind !== 'refused' || !hasTime(note.id)) out.note(note);
    },
    respond: (id, reply) => {
      const { term, leader, pendingRequests } = state;
      const lacksLeader =
        reply.why === 'stepped-down' || (reply.why === 'no-leader' && leader === null);
      if (!lacksLeader || !hasTime(id)) {
        pendingRequests.delete(id);
        return out.respond(id, reply);
      }
      pendingRequests.set(id, {
        ...pendingRequests.get(id)!,
        lastRefusal: { reply, term, leader },
      });
      armTimer(state, now, out);
    },
  };
}

function expire(state: QueueingState, now: Micros, out: StepEffects<RaftTypes>): void {
  for (const [id, { deadline, lastRefusal }] of state.pendingRequests) {
    if (!lastRefusal || now < deadline) continue;
    state.pendingRequests.delete(id);
    if (lastRefusal.reply.why === 'no-leader') out.note({ kind: 'refused', id, why: 'no-leader' });
    out.respond(id, lastRefusal.reply);
  }
  armTimer(state, now, out);
}

/**
 * Takes the requests that can be retried out of the queue, and returns them. A request can be
 * retried if its last attempt definitely failed, and the leader or the term has changed since that
 * attempt.
 */
function dequeue({ pendingRequests, term, leader }: QueueingState, now: Micros): Request[] {
  const requests: Request[] = [];
  if (leader === null) return requests;
  for (const [id, { request, deadline, lastRefusal }] of pendingRequests) {
    // Forget a request that is past its deadline, unless it has a `lastRefusal`. That refusal has
    // not been sent to the client yet, and `expire` still has to send it.
    if (!lastRefusal && deadline <= now) pendingRequests.delete(id);
    if (lastRefusal?.reply.outcome !== 'failed' || deadline <= now) continue;
    if (lastRefusal.term === term && lastRefusal.leader === leader) continue;
    pendingRequests.set(id, { request, deadline });
    requests.push(request);
  }
  return requests;
}

/** Wraps `raft` with a request queue. `deadlineOf` gives how long a client waits for a reply. */
export function createQueueingRaft(
  raft: Protocol<RaftTypes>,
  deadlineOf: (client: ClientId) => Micros,
): Protocol<RaftTypes> {
  return {
    ...raft,
    boot: (self, config, journal): QueueingState => ({
      ...raft.boot(self, config, journal),
      pendingRequests: new Map(),
    }),
    clone: (state): QueueingState => ({
      ...raft.clone(state),
      pendingRequests: new Map((state as QueueingState).pendingRequests),
    }),
    workInProgress(state) {
      const { requests, versions } = raft.workInProgress!(state);
      const queued = (state as QueueingState).pendingRequests.keys();
      return { requests: [...requests, ...queued], versions };
    },
    step(raftState, input, config, out) {
      const state = raftState as QueueingState;
      const { now, steady = now } = input;
      if (input.kind === 'timeout' && input.timer === 'request') return expire(state, steady, out);
      if (input.kind === 'invoke') {
        const { request } = input;
        const wait = Math.min(config.requestTimeout, deadlineOf(request.client));
        // A retry keeps the first attempt's deadline.
        const deadline = state.pendingRequests.get(request.id)?.deadline ?? steady + wait;
        state.pendingRequests.set(request.id, { request, deadline });
      }
      const effects = state.pendingRequests.size > 0 ? queueing(state, steady, out) : out;
      raft.step(state, input, config, effects);
      for (const request of dequeue(state, steady))
        raft.step(state, { kind: 'invoke', now, steady, request }, config, effects);
    },
  };
}
