/**
 * Wraps Raft so that a replica answers a read from its local state only if that state is recent
 * enough.
 *
 * No synchronized clocks are needed. A follower sends the time T on its own clock to the leader.
 * The leader waits until a majority has acknowledged its next heartbeat round. It then sends T back
 * together with its commit index, as a `FreshnessMark`. Once the follower has applied that index,
 * it has every write that was acknowledged before T.
 *
 * For session guarantees, each reply carries a log position. With its next read, the client sends
 * the highest position that it has seen.
 */
import { isLogPositionBefore } from '../../model.ts';
import type {
  LogPosition,
  Micros,
  StepEffects,
  Protocol,
  ReplicaId,
  Reply,
  Request,
} from '../../model.ts';
import { createDelegatingEffects } from '../delegate-out.ts';
import { termAt } from './log.ts';
import { isSoleVoter } from './membership.ts';
import type { FreshnessMark, RaftMessage } from './messages.ts';
import type { RaftScenarioSettings } from './settings-schema.ts';
import type { LeaderState, RaftState, RaftTypes } from './state.ts';

type ReadSettings = Pick<
  RaftScenarioSettings,
  'maxAge' | 'reportsStaleness' | 'session' | 'whenStale'
>;

/** The leader's record of a follower's clock, used to bound the staleness of that follower's reads. */
interface FollowerClock {
  /**
   * A clock reading from the follower, and when the leader received it. The reading stays
   * unconfirmed until a majority acknowledges a later heartbeat. That acknowledgement proves that
   * no other leader had taken over when the reading arrived.
   */
  readonly unconfirmedReading: { readonly time: Micros; readonly receivedAt: Micros } | null;
  readonly confirmedReading: Micros;
  readonly mark: FreshnessMark | null;
}

interface AgedState extends RaftState {
  /** This replica has applied every write that was acknowledged before this time on its monotonic clock. */
  upToDateAsOf: Micros;
  clocks: Readonly<Record<ReplicaId, FollowerClock>>;
}

const UNHEARD: FollowerClock = {
  unconfirmedReading: null,
  confirmedReading: -Infinity,
  mark: null,
};

export const tracksReadStaleness = ({ reportsStaleness, maxAge }: ReadSettings): boolean =>
  reportsStaleness === true || maxAge !== undefined;

/**
 * Returns an upper bound on the staleness of the replica's data, or Infinity if no bound is known
 * yet.
 */
export const stalenessBoundOf = (state: object, now: Micros): Micros =>
  leadsAlone(state as AgedState) ? 0 : Math.max(0, now - (state as AgedState).upToDateAsOf);

const positionOf = ({ epoch, lastApplied }: RaftState): LogPosition => [epoch, lastApplied];

/**
 * Returns the replica's leader state if it is the leader and has committed an entry in its own
 * term. Such a leader knows every entry that earlier leaders committed. Otherwise returns null.
 */
const leading = ({ role, log, commitIndex, term }: RaftState): LeaderState | null =>
  role.kind === 'leader' && termAt(log, commitIndex) === term ? role : null;

/**
 * Returns true if this replica is the leader and the only voter. No other leader can then be
 * elected, so this replica has every acknowledged write.
 */
const leadsAlone = (state: RaftState): boolean =>
  isSoleVoter(state) && state.configuration.index <= state.commitIndex && leading(state) !== null;

function markFor(state: AgedState, to: ReplicaId): FreshnessMark | null {
  const lead = leading(state);
  let { unconfirmedReading, confirmedReading, mark } = state.clocks[to] ?? UNHEARD;
  if (!lead) return null;
  if (unconfirmedReading && unconfirmedReading.receivedAt < lead.confirmed) {
    confirmedReading = unconfirmedReading.time;
    unconfirmedReading = null;
  }
  // `mark` tells the follower that the log up to `index` was current at `time`. Advance the mark to
  // the commit index only if the follower is being sent the log that far. A follower that gets its
  // entries in periodic batches (`pace`) is sent them only up to `pace.upTo`.
  const isReachable = state.commitIndex <= (lead.progress[to]!.pace?.upTo ?? Infinity);
  if (isReachable && confirmedReading > -Infinity)
    mark = { time: confirmedReading, index: state.commitIndex };
  state.clocks = { ...state.clocks, [to]: { unconfirmedReading, confirmedReading, mark } };
  return mark;
}

function recordFreshness(
  state: AgedState,
  from: ReplicaId,
  message: RaftMessage,
  now: Micros,
): void {
  if ((message.epoch ?? 0) !== state.epoch) return;
  if (message.kind === 'append-entries' && message.mark) {
    const { time, index } = message.mark;
    if (index <= state.lastApplied) state.upToDateAsOf = Math.max(state.upToDateAsOf, time);
  } else if (message.kind === 'append-entries-reply' && message.time !== undefined) {
    const known = state.clocks[from] ?? UNHEARD;
    const unconfirmedReading = known.unconfirmedReading ?? { time: message.time, receivedAt: now };
    state.clocks = { ...state.clocks, [from]: { ...known, unconfirmedReading } };
  }
}

/**
 * Wraps `raft` so that local reads respect the staleness limit and session guarantees in
 * `settings`.
 */
export function createLocalReadsRaft(
  raft: Protocol<RaftTypes>,
  settings: ReadSettings,
): Protocol<RaftTypes> {
  const { maxAge = Infinity, session = false, whenStale = 'forward' } = settings;
  const isAged = tracksReadStaleness(settings);

  const isRecent = (state: AgedState, { after }: Request, now: Micros): boolean =>
    stalenessBoundOf(state, now) <= maxAge &&
    !(after && isLogPositionBefore(positionOf(state), after));

  /** Wraps `out` to add staleness information to replies and messages, such as the data's `age` on a read. */
  function effects(
    state: AgedState,
    now: Micros,
    age: Micros,
    out: StepEffects<RaftTypes>,
  ): StepEffects<RaftTypes> {
    const completed = (reply: Reply): Reply => {
      // Leave refusals and replies relayed from another replica unchanged.
      if (reply.answeredBy[0] !== state.self) return reply;
      const isRead = reply.outcome === 'ok' && reply.seen && reply.data === undefined;
      return {
        ...reply,
        ...(session && { position: positionOf(state) }),
        ...(isAged && isRead && age < Infinity && { age }),
      };
    };
    const outgoing = (to: ReplicaId, message: RaftMessage): RaftMessage => {
      if (message.kind === 'forward-reply') return { ...message, reply: completed(message.reply) };
      if (isAged && message.kind === 'append-entries-reply') return { ...message, time: now };
      if (!isAged || message.kind !== 'append-entries') return message;
      const mark = markFor(state, to);
      return mark ? { ...message, mark } : message;
    };
    return {
      ...createDelegatingEffects(out),
      send: (to, message) => out.send(to, outgoing(to, message)),
      respond: (id, reply) => out.respond(id, completed(reply)),
    };
  }

  return {
    ...raft,
    boot: (self, config, journal): AgedState => ({
      ...raft.boot(self, config, journal),
      upToDateAsOf: -Infinity,
      clocks: {},
    }),
    step(raftState, input, config, out) {
      const state = raftState as AgedState;
      const { epoch } = state;
      const now = input.steady ?? input.now;
      if (leadsAlone(state)) state.upToDateAsOf = now;
      if (input.kind === 'invoke' && input.request.op.f === 'read' && !input.request.linearizable) {
        const { request } = input;
        if (isRecent(state, request, now))
          return raft.step(
            state,
            input,
            config,
            effects(state, now, stalenessBoundOf(state, now), out),
          );
        // This replica is too stale for the read, so refuse the read or forward it to the leader,
        // as `whenStale` says.
        //
        // Always refuse if the client has seen a later epoch (`request.after[0]`). This replica has
        // then missed a forced failover, and would forward the read to a deposed leader.
        if (whenStale === 'refuse' || (request.after?.[0] ?? 0) > epoch) {
          out.note({ kind: 'refused', id: request.id, why: 'too-old' });
          return out.respond(request.id, { outcome: 'failed', why: 'too-old', answeredBy: [] });
        }
        input = { ...input, request: { ...request, linearizable: true } };
      }
      raft.step(state, input, config, effects(state, now, 0, out));
      if (state.epoch !== epoch) Object.assign(state, { upToDateAsOf: -Infinity, clocks: {} });
      if (input.kind === 'deliver') recordFreshness(state, input.from, input.message, now);
      state.upToDateAsOf = Math.max(state.upToDateAsOf, leading(state)?.confirmed ?? -Infinity);
    },
  };
}
