import { focusOf } from '../app/run/focus.ts';
import type { RaftNote } from '../engine/index.ts';
import type { SentenceParts, TextContext } from './parts.ts';

export function raftSentence(
  { inspectorText, scenario }: TextContext,
  parts: SentenceParts,
  happening: RaftNote,
): string {
  const { says: text, whose } = inspectorText.feed;
  const { placeName } = parts;
  switch (happening.kind) {
    case 'became-pre-candidate':
      return text['became-pre-candidate'](parts.loggingReplicas);
    case 'became-candidate':
      return text['became-candidate']({ place: placeName, term: happening.term });
    case 'became-leader': {
      const { term, votes } = happening;
      const total = happening.of ?? focusOf(scenario).settings.hosts.length;
      return text['became-leader']({ place: placeName, term, votes, total });
    }
    case 'stepped-down':
      return text['stepped-down'][happening.why]({ place: placeName });
    case 'lost-leader':
      return text['lost-leader']({
        ...parts.loggingReplicas,
        other: parts.replicaName(happening.leader),
      });
    case 'granted-vote':
      return text['granted-vote']({
        ...parts.loggingReplicas,
        other: parts.replicaName(happening.to),
        term: happening.term,
      });
    case 'refused-vote':
      return text['refused-vote'][happening.why]({
        ...parts.loggingReplicas,
        other: parts.replicaName(happening.to),
      });
    case 'appended': {
      // A log entry without a client is either carried over from before a mode switch (negative id) or a no-op.
      const what = parts.operationName(happening.id, happening.id < 0 ? whose.brought : whose.noOp);
      return text.appended({ place: placeName, what, index: happening.index });
    }
    case 'changed-members': {
      const { index, joint, members } = happening;
      return text['changed-members']({
        place: placeName,
        others: parts.replicaNames(members),
        index,
        joint,
      });
    }
    case 'transfer':
      return text.transfer[happening.step]({
        place: placeName,
        other: parts.replicaName(happening.to),
      });
    case 'took-over':
      return text['took-over']({
        place: placeName,
        others: parts.replicaNames(happening.members),
        index: happening.index,
      });
    case 'rejoined':
      return text.rejoined({
        place: placeName,
        other: parts.replicaName(happening.from),
        index: happening.index,
      });
    case 'committed':
      return text.committed({ place: placeName, index: happening.index });
    case 'refused-entries':
      return text['refused-entries'][happening.why]({ place: placeName, index: happening.index });
    case 'truncated':
      return text.truncated({ place: placeName, from: happening.from, to: happening.to });
    case 'compacted':
    case 'installed-snapshot':
      return text[happening.kind]({ place: placeName, index: happening.index });
    case 'sent-snapshot': {
      const other = parts.replicaName(happening.to);
      return text['sent-snapshot']({ place: placeName, other, index: happening.index });
    }
    case 'read-index':
    case 'leased-read':
    case 'follower-read':
    case 'local-read':
      return text[happening.kind]({
        place: placeName,
        what: parts.operationName(happening.id),
        index: happening.index,
      });
    case 'forwarded':
      return text.forwarded({
        place: placeName,
        what: parts.operationName(happening.id),
        other: parts.replicaName(happening.to),
      });
    case 'gathering': {
      const { have, of: total, need } = happening;
      return text.gathering({ place: placeName, have, total, need });
    }
    case 'refused': {
      const what = parts.operationName(happening.id);
      return text.refused[happening.why === 'no-leader' ? 'noLeader' : 'other']({
        place: placeName,
        what,
      });
    }
    case 'duplicate-answered':
      return text['duplicate-answered']({
        place: placeName,
        what: parts.operationName(happening.id),
      });
  }
}
