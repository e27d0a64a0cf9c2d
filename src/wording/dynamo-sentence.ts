import type { LogEvent, DynamoNote } from '../engine/index.ts';
import type { PaxosNote } from '../engine/internal.ts';
import type { SentenceParts, TextContext } from './parts.ts';

export function dynamoSentence(
  { inside }: TextContext,
  line: LogEvent,
  parts: SentenceParts,
  happening: Exclude<DynamoNote, PaxosNote>,
): string {
  const { says: text } = inside.feed;
  const { place } = parts;
  switch (happening.kind) {
    case 'coordinated': {
      const what = parts.what(happening.operation);
      const others = parts.others(happening.asked);
      const { read, readAlone, write, writeAlone } = text.coordinated;
      if (happening.phase === 'read') {
        return others === '' ? readAlone({ place, what }) : read({ place, what, others });
      }
      return others === '' ? writeAlone({ place, what }) : write({ place, what, others });
    }
    case 'acknowledged': {
      const what = parts.what(happening.operation);
      const others = parts.others(happening.by);
      const { alone } = text.acknowledged;
      return others === ''
        ? alone({ place, what })
        : text.acknowledged.others({ place, what, others });
    }
    case 'unavailable': {
      const { have, need } = happening;
      return text.unavailable({ place, what: parts.what(happening.operation), have, need });
    }
    case 'timed-out': {
      const answered = happening.answered.length;
      return text['timed-out']({ place, what: parts.what(happening.operation), answered });
    }
    case 'hint-stored':
    case 'no-hint':
    case 'read-repaired': {
      const what = parts.version(happening.version);
      return text[happening.kind]({ place, what, others: parts.replicas(line.all) });
    }
    case 'hint-handed-off':
      return text['hint-handed-off']({
        place,
        other: parts.replica(happening.owner),
        notes: happening.versions.length,
      });
    case 'superseded':
      return text.superseded({
        ...parts.chorus,
        kept: parts.version(happening.kept),
        dropped: parts.version(happening.dropped),
      });
    case 'anti-entropy-round':
      return text['anti-entropy-round'](parts.chorus);
    case 'anti-entropy-found-difference':
      return text['anti-entropy-found-difference']({
        place,
        other: parts.replica(happening.peer),
        records: happening.keys.length,
      });
    case 'suspected':
    case 'alive-again':
      return text[happening.kind]({ place, others: parts.replicas(line.all) });
  }
}
