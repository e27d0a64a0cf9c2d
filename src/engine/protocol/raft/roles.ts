import type { Micros, OperationId, ReplicaId, Reply } from '../../model.ts';
import type { RaftNote } from './messages.ts';
import { FOLLOWER_ROLE, tallyVoters, persistVote } from './state.ts';
import type { RaftContext, LeaderState, RaftState } from './state.ts';

type StepDownWhy = Extract<RaftNote, { kind: 'stepped-down' }>['why'];

const NO_REPLICAS: readonly ReplicaId[] = [];

/** Sends a reply to the client, or to `origin` if another replica forwarded the request. */
export function sendReplyToOrigin(
  state: RaftState,
  { out }: RaftContext,
  origin: ReplicaId,
  id: OperationId,
  reply: Reply,
): void {
  if (origin === state.self) out.respond(id, reply);
  else out.send(origin, { kind: 'forward-reply', id, reply });
}

/**
 * Returns a copy of the reply that names this replica as the one that answered. It uses
 * `Object.assign` because that keeps V8's object shapes stable, which a spread would not.
 */
export const markAnsweredBySelf = ({ self }: RaftState, reply: Reply): Reply =>
  Object.assign({}, reply, { answeredBy: [self] });

export function resetElectionTimer({ config, out }: RaftContext): void {
  const fixed = config.past?.timeout;
  out.setTimer('election', fixed ?? config.electionTimeoutMin, fixed ?? config.electionTimeoutMax);
}

/** Starts the election timer as if it had been set `elapsed` ago. */
export function resumeElectionTimer({ config, out }: RaftContext, elapsed: Micros): void {
  const min = config.past?.timeout ?? config.electionTimeoutMin;
  const max = config.past?.timeout ?? config.electionTimeoutMax;
  out.setTimer('election', Math.max(1, min - elapsed), Math.max(1, max - elapsed));
}

/**
 * Ends the requests that were forwarded to a replica that is no longer the leader. Reads fail. Writes end as `unknown`,
 * because the old leader may have appended them to its log.
 */
export function abandonForwardedRequests(
  state: RaftState,
  { out }: RaftContext,
  leader: ReplicaId | null,
): void {
  for (const [id, { request, to, outlastsLeader }] of state.forwarded) {
    if (to === leader || outlastsLeader) continue;
    state.forwarded.delete(id);
    const outcome = request.op.f === 'read' ? 'failed' : 'unknown';
    out.respond(id, { outcome, why: 'stepped-down', answeredBy: NO_REPLICAS });
  }
}

export function forgetLeader(state: RaftState, context: RaftContext): void {
  if (state.leader === null) return;
  if (state.leader !== state.self) {
    context.out.note({ kind: 'lost-leader', leader: state.leader, term: state.term });
  }
  state.leader = null;
  abandonForwardedRequests(state, context, null);
}

/** Demotes the leader. Pending reads fail. Pending writes may yet commit, so their outcome is unknown. */
export function stepDown(
  state: RaftState,
  lead: LeaderState,
  context: RaftContext,
  why: StepDownWhy,
): void {
  const { out } = context;
  out.note({ kind: 'stepped-down', term: state.term, why });
  const heard = tallyVoters(
    state,
    (id) => id === state.self || lead.progress[id]!.acked > lead.confirmed,
  );
  for (const { request, origin } of lead.reads) {
    sendReplyToOrigin(state, context, origin, request.id, {
      outcome: 'failed',
      why: 'stepped-down',
      answeredBy: NO_REPLICAS,
      ...(why === 'lost-majority' && { gathered: heard }),
    });
  }
  for (const [id, origin] of lead.writes) {
    sendReplyToOrigin(state, context, origin, id, {
      outcome: 'unknown',
      why: 'stepped-down',
      answeredBy: NO_REPLICAS,
    });
  }
  state.role = FOLLOWER_ROLE;
  state.leader = null;
  out.cancelTimer('heartbeat');
  resetElectionTimer(context);
}

/**
 * Adopts a higher term and becomes a follower, as a replica must whenever it sees a higher term
 * (§5.1).
 */
export function adoptTerm(state: RaftState, context: RaftContext, term: number): void {
  if (state.role.kind === 'leader') stepDown(state, state.role, context, 'higher-term');
  state.role = FOLLOWER_ROLE;
  forgetLeader(state, context);
  state.term = term;
  state.votedFor = null;
  persistVote(state, context);
}
