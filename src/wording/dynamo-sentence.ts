import type { LogEvent, DynamoNote } from '../engine/index.ts';
import type { PaxosNote } from '../engine/internal.ts';
import type { SentenceParts, TextContext } from './parts.ts';

export function dynamoSentence(
  { inspectorText }: TextContext,
  line: LogEvent,
  parts: SentenceParts,
  note: Exclude<DynamoNote, PaxosNote>,
): string {
  const { events: text } = inspectorText.feed;
  const { place } = parts;
  switch (note.kind) {
    case 'coordinated': {
      const what = parts.operationName(note.operation);
      const others = parts.otherReplicaNames(note.asked);
      const { read, readAlone, write, writeAlone } = text.coordinated;
      if (note.phase === 'read') {
        return others === '' ? readAlone({ place, what }) : read({ place, what, others });
      }
      return others === '' ? writeAlone({ place, what }) : write({ place, what, others });
    }
    case 'acknowledged': {
      const what = parts.operationName(note.operation);
      const others = parts.otherReplicaNames(note.by);
      const { alone } = text.acknowledged;
      return others === ''
        ? alone({ place, what })
        : text.acknowledged.others({ place, what, others });
    }
    case 'unavailable': {
      const { have, need } = note;
      return text.unavailable({
        place,
        what: parts.operationName(note.operation),
        have,
        need,
      });
    }
    case 'timed-out': {
      const answered = note.answered.length;
      return text['timed-out']({
        place,
        what: parts.operationName(note.operation),
        answered,
      });
    }
    case 'hint-stored':
    case 'no-hint':
    case 'read-repaired': {
      const what = parts.version(note.version);
      return text[note.kind]({ place, what, others: parts.replicaNames(line.all) });
    }
    case 'hint-handed-off':
      return text['hint-handed-off']({
        place,
        other: parts.replicaName(note.owner),
        notes: note.versions.length,
      });
    case 'superseded':
      return text.superseded({
        ...parts.loggingReplicas,
        winner: parts.version(note.kept),
        loser: parts.version(note.dropped),
      });
    case 'anti-entropy-round':
      return text['anti-entropy-round'](parts.loggingReplicas);
    case 'anti-entropy-found-difference':
      return text['anti-entropy-found-difference']({
        place,
        other: parts.replicaName(note.peer),
        records: note.keys.length,
      });
    case 'suspected':
    case 'alive-again':
      return text[note.kind]({ place, others: parts.replicaNames(line.all) });
  }
}
