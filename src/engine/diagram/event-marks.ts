/**
 * Creates the marks (labels on a replica's timeline in a space-time diagram) that show what each
 * replica did. They are derived from the replica's messages and protocol annotations.
 */
import type { HeldVersion, Micros, OperationId, ReplicaId, Reply, Request } from '../model.ts';
import type { DynamoNote } from '../protocol/dynamo/notes.ts';
import type { RaftNote } from '../protocol/raft/messages.ts';
import { typeOfMessage } from '../simulation/message-type.ts';
import type { DiagramParticipant, ParticipantLookup } from './lanes.ts';
import { isReplyOrAck } from './messages.ts';
import type { Candidacy } from './messages.ts';
import type { ParticipantMark } from './replica-marks.ts';
import type { LoggedMessage } from './run-log.ts';
import type { DiagramTrace } from './trace.ts';
import type { MarkContent } from './types.ts';

/**
 * Matches the message kinds that need a text label, because an arrow's colour and direction do not
 * explain them. It covers only the built-in protocols.
 */
const LABELLED_KINDS = /^(paxos-(prepare|propose|commit)|read-repair|handoff|merkle-versions)$/;

const markAt = (party: DiagramParticipant, at: Micros, content: MarkContent): ParticipantMark => ({
  ...content,
  party,
  at,
});

/**
 * Returns the marks that label drawn messages: calls between services, declined calls, failures to
 * reach a quorum, and special kinds of message.
 */
export function messageMarks(partyOf: ParticipantLookup, drawn: readonly LoggedMessage[]) {
  return drawn.flatMap(({ flight, endedAt }): ParticipantMark | ParticipantMark[] => {
    const { from, to, kind, sentAt, payload, status } = flight;
    const { id = 0, reply } = payload as { readonly id?: OperationId; readonly reply?: Reply };
    if (kind === 'request' && from >= 0) {
      const first = drawn.find(
        (other) => other.flight.kind === kind && (other.flight.payload as Request).id === id,
      );
      const content = {
        is: 'call',
        request: flight.serves,
        call: id,
        isRetry: first!.flight.id !== flight.id,
      } as const;
      // Label a delivered call at its receiver. Label an undelivered call at its sender, unless it
      // is a retry.
      return status === 'delivered'
        ? markAt(partyOf(to), endedAt, content)
        : content.isRetry
          ? []
          : markAt(partyOf(from), sentAt, content);
    }
    if (kind === 'reply' && to >= 0 && reply?.outcome === 'declined')
      return markAt(partyOf(from), sentAt, { is: 'declines' });
    if (to < 0 && reply?.gathered)
      return markAt(partyOf(from), sentAt, {
        is: 'reaches',
        gathered: reply.gathered,
        lacksLeader: reply.why === 'no-leader',
      });
    const isNamed =
      LABELLED_KINDS.test(kind) || ('json' in (payload as object) && !isReplyOrAck(flight));
    return isNamed && partyOf(from).kind === 'replica'
      ? markAt(partyOf(from), sentAt, { is: 'sends', kind: typeOfMessage(flight) })
      : [];
  });
}

/**
 * Returns a mark for each write that a replica received but ignored. A replica ignores a write that
 * loses to its current version under last-write-wins.
 */
export function ignoredWriteMarks(
  trace: DiagramTrace,
  partyOf: ParticipantLookup,
  drawn: readonly LoggedMessage[],
) {
  const { changes, simulation, writeOf } = trace;
  return drawn.flatMap(({ flight: { kind, status, payload, to }, endedAt }) => {
    if (kind !== 'copy' || status !== 'delivered') return [];
    const { version, owner } = payload as {
      readonly version?: HeldVersion;
      readonly owner: ReplicaId;
    };
    if (!version || version.merged || owner !== simulation.replicas[to]!.id) return [];
    const { held = [] } = changes.findLast(({ slot, at }) => slot === to && at <= endedAt) ?? {};
    const isKept = held.some(({ id }) => writeOf(id) === writeOf(version.value.id));
    return isKept ? [] : markAt(partyOf(to), endedAt, { is: 'ignores' });
  });
}

/**
 * Returns the marks for protocol annotations: refused log entries, stored hints, leadership
 * transfers and membership changes.
 */
export function annotationMarks(
  { notes, requests, shows }: DiagramTrace,
  partyOf: ParticipantLookup,
): ParticipantMark[] {
  const isDrawn = (version: OperationId): boolean => requests.some(({ id }) => id === version);
  return notes.flatMap(({ time, slot, note: any }) => {
    const note = any as RaftNote | DynamoNote;
    if (note.kind === 'refused-entries' && shows.has('appends'))
      return markAt(partyOf(slot), time, {
        is: 'refusesEntries',
        why: note.why,
        index: note.index,
      });
    const is =
      (note.kind === 'hint-stored' && isDrawn(note.version) && shows.has('repairs') && 'hint') ||
      (note.kind === 'transfer' && note.step === 'began' && 'transfers') ||
      (note.kind === 'changed-members' && 'members');
    return is && partyOf(slot).kind === 'replica' ? markAt(partyOf(slot), time, { is }) : [];
  });
}

/**
 * Returns the marks for elections. Each drawn candidacy gets a mark, and so do the refusals to vote
 * for it. The failed candidacies that are not drawn are summed up in one count per replica.
 */
export function electionMarks(
  trace: DiagramTrace,
  partyOf: ParticipantLookup,
  all: readonly Candidacy[],
) {
  const { notes, changes, shows } = trace;
  const termAt = (slot: number, time: Micros): number =>
    changes.findLast((change) => change.slot === slot && change.at <= time)?.term ?? 0;
  const noted = all.flatMap(({ messages, isDrawn }) => {
    const ask = messages.find(({ flight }) => flight.kind !== 'timeout-now')?.flight;
    if (!isDrawn || !ask) return [];
    const isPreVote = ask.kind === 'pre-vote';
    const term = termAt(ask.from, ask.sentAt);
    const refusals = messages.flatMap(({ flight: { from, sentAt, payload } }) => {
      const refusal =
        (payload as { readonly granted?: boolean }).granted === false &&
        (notes.findLast(
          ({ slot, time, note }) => slot === from && time <= sentAt && note.kind === 'refused-vote',
        )?.note as Extract<RaftNote, { kind: 'refused-vote' }> | undefined);
      return refusal ? markAt(partyOf(from), sentAt, { is: 'refuses', why: refusal.why }) : [];
    });
    return [markAt(partyOf(ask.from), ask.sentAt, { is: 'stands', term, isPreVote }), ...refusals];
  });
  // If a replica refuses its vote several times for the same reason, mark only the first refusal.
  const marks = noted.filter(
    (mark, at) =>
      mark.is !== 'refuses' ||
      noted.findIndex(
        (other) => other.is === 'refuses' && other.party === mark.party && other.why === mark.why,
      ) === at,
  );
  if (!shows.has('defeats')) return marks;
  const folded = all.flatMap(({ messages, isDrawn, isWon }) =>
    isDrawn || isWon ? [] : messages[0]!,
  );
  const attempts = [...new Set(folded.map(({ flight }) => flight.from))].map((slot) => {
    const own = folded.filter(({ flight }) => flight.from === slot);
    const { sentAt } = own.at(-1)!.flight;
    const content = { is: 'attempts', count: own.length, term: termAt(slot, sentAt) } as const;
    return markAt(partyOf(slot), sentAt, content);
  });
  return [...marks, ...attempts];
}
