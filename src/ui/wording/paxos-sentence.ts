import type { RunEvent, Ballot, PaxosNote } from '../../engine/internal.ts';
import type { SentenceParts, EventLogTextContext } from './parts.ts';

/** Formats a Paxos ballot as a sortable decimal: "2902.04" is number 2902 from the fourth replica. */
export const ballotAsDecimal = ([number, proposer]: Ballot): string =>
  `${number}.${String(proposer + 1).padStart(2, '0')}`;

/**
 * Formats a ballot with its proposer's name: "2902.04 (Andheri)". Under the injected bug `ballot-used-twice`, ballots
 * have no proposer.
 */
export const ballotText = (ballot: Ballot, nameOf: (replica: number) => string): string =>
  ballot[1] < 0 ? ballotAsDecimal(ballot) : `${ballotAsDecimal(ballot)} (${nameOf(ballot[1])})`;

export const isPaxosNote = (event: RunEvent): event is PaxosNote => event.kind.startsWith('paxos-');

/** Returns the event log's sentence for a Paxos event. */
export function paxosSentence(
  { inspectorText }: EventLogTextContext,
  parts: SentenceParts,
  note: PaxosNote,
): string {
  const { log } = inspectorText.paxos;
  const ballot = ballotAsDecimal(note.ballot);
  const attempt = {
    proposerName: parts.placeName,
    operationName: parts.operationName(note.operation),
    ballot,
  };
  switch (note.kind) {
    case 'paxos-prepared':
      return (note.again ? log.preparedAgain : log.prepared)(attempt);
    case 'paxos-promised':
      return log.promised({ ...attempt, promiserNames: parts.replicaNames(note.by) });
    case 'paxos-finishing':
      return log.finishing({ ...attempt, version: parts.versionName(note.version) });
    case 'paxos-recognised':
      return log.recognised(attempt);
    case 'paxos-proposed': {
      const latestVersion = parts.versionName(note.read);
      return (note.empty ? log.proposedEmpty : log.proposed)({ ...attempt, latestVersion });
    }
    case 'paxos-chosen': {
      const version = parts.versionName(note.version);
      return log.chosen({ ...attempt, acceptorNames: parts.replicaNames(note.by), version });
    }
    case 'paxos-lost': {
      const higherBallot = ballotText(note.higher, (replica) => parts.replicaName(replica));
      return log[note.isPartial ? 'partlyAccepted' : 'lost']({ ...attempt, higherBallot });
    }
  }
}
