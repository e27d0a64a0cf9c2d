import type { LogEvent, DynamoNote } from '../engine/index.ts';
import type { PaxosNote } from '../engine/internal.ts';
import type { SentenceParts, TextContext } from './parts.ts';

export function dynamoSentence(
  { inspectorText }: TextContext,
  line: LogEvent,
  parts: SentenceParts,
  happening: Exclude<DynamoNote, PaxosNote>,
): string {
  const { says: text } = inspectorText.feed;
  const { placeName } = parts;
  switch (happening.kind) {
    case 'coordinated': {
      const what = parts.operationName(happening.operation);
      const others = parts.otherReplicaNames(happening.asked);
      const { read, readAlone, write, writeAlone } = text.coordinated;
      if (happening.phase === 'read') {
        return others === ''
          ? readAlone({ place: placeName, what })
          : read({ place: placeName, what, others });
      }
      return others === ''
        ? writeAlone({ place: placeName, what })
        : write({ place: placeName, what, others });
    }
    case 'acknowledged': {
      const what = parts.operationName(happening.operation);
      const others = parts.otherReplicaNames(happening.by);
      const { alone } = text.acknowledged;
      return others === ''
        ? alone({ place: placeName, what })
        : text.acknowledged.others({ place: placeName, what, others });
    }
    case 'unavailable': {
      const { have, need } = happening;
      return text.unavailable({
        place: placeName,
        what: parts.operationName(happening.operation),
        have,
        need,
      });
    }
    case 'timed-out': {
      const answered = happening.answered.length;
      return text['timed-out']({
        place: placeName,
        what: parts.operationName(happening.operation),
        answered,
      });
    }
    case 'hint-stored':
    case 'no-hint':
    case 'read-repaired': {
      const what = parts.version(happening.version);
      return text[happening.kind]({ place: placeName, what, others: parts.replicaNames(line.all) });
    }
    case 'hint-handed-off':
      return text['hint-handed-off']({
        place: placeName,
        other: parts.replicaName(happening.owner),
        notes: happening.versions.length,
      });
    case 'superseded':
      return text.superseded({
        ...parts.loggingReplicas,
        kept: parts.version(happening.kept),
        dropped: parts.version(happening.dropped),
      });
    case 'anti-entropy-round':
      return text['anti-entropy-round'](parts.loggingReplicas);
    case 'anti-entropy-found-difference':
      return text['anti-entropy-found-difference']({
        place: placeName,
        other: parts.replicaName(happening.peer),
        records: happening.keys.length,
      });
    case 'suspected':
    case 'alive-again':
      return text[happening.kind]({ place: placeName, others: parts.replicaNames(line.all) });
  }
}
