import type { EventLogLine, DynamoNote, PaxosNote } from '../../engine/internal.ts';
import type { SentenceParts, EventLogTextContext } from './parts.ts';

/** Returns the event log's sentence for an event of Dynamo-style (leaderless) replication. */
export function dynamoSentence(
  { inspectorText }: EventLogTextContext,
  line: EventLogLine,
  parts: SentenceParts,
  note: Exclude<DynamoNote, PaxosNote>,
): string {
  const { events: text } = inspectorText.feed;
  const place = parts.placeName;
  switch (note.kind) {
    case 'coordinated': {
      const operationName = parts.operationName(note.operation);
      const peerNames = parts.otherReplicaNames(note.asked);
      const { read, readAlone, write, writeAlone } = text.coordinated;
      if (note.phase === 'read') {
        return peerNames === ''
          ? readAlone({ place, operationName })
          : read({ place, operationName, peerNames });
      }
      return peerNames === ''
        ? writeAlone({ place, operationName })
        : write({ place, operationName, peerNames });
    }
    case 'acknowledged': {
      const operationName = parts.operationName(note.operation);
      const peerNames = parts.otherReplicaNames(note.by);
      const { alone } = text.acknowledged;
      return peerNames === ''
        ? alone({ place, operationName })
        : text.acknowledged.others({ place, operationName, peerNames });
    }
    case 'unavailable': {
      const { have: reachableCount, need: quorumSize } = note;
      return text.unavailable({
        place,
        operationName: parts.operationName(note.operation),
        reachableCount,
        quorumSize,
      });
    }
    case 'timed-out': {
      const replyCount = note.answered.length;
      return text['timed-out']({
        place,
        operationName: parts.operationName(note.operation),
        replyCount,
      });
    }
    case 'hint-stored':
    case 'no-hint':
    case 'read-repaired': {
      const operationName = parts.versionName(note.version);
      return text[note.kind]({ place, operationName, peerNames: parts.replicaNames(line.all) });
    }
    case 'hint-handed-off':
      return text['hint-handed-off']({
        place,
        peerName: parts.replicaName(note.owner),
        hintCount: note.versions.length,
      });
    case 'superseded':
      return text.superseded({
        ...parts.loggingReplicas,
        winningVersion: parts.versionName(note.winner),
        discardedVersion: parts.versionName(note.dropped),
      });
    case 'anti-entropy-round':
      return text['anti-entropy-round'](parts.loggingReplicas);
    case 'anti-entropy-found-difference':
      return text['anti-entropy-found-difference']({
        place,
        peerName: parts.replicaName(note.peer),
        differingKeyCount: note.keys.length,
      });
    case 'suspected':
    case 'alive-again':
      return text[note.kind]({ place, peerNames: parts.replicaNames(line.all) });
  }
}
