import { focusOf } from '../app/run/focus.ts';
import type { RaftNote } from '../engine/index.ts';
import type { SentenceParts, TextContext } from './parts.ts';

export function raftSentence(
  { inside, scenario }: TextContext,
  parts: SentenceParts,
  happening: RaftNote,
): string {
  const { says: text, whose } = inside.feed;
  const { place } = parts;
  switch (happening.kind) {
    case 'became-pre-candidate':
      return text['became-pre-candidate'](parts.chorus);
    case 'became-candidate':
      return text['became-candidate']({ place, term: happening.term });
    case 'became-leader': {
      const { term, votes } = happening;
      const of = happening.of ?? focusOf(scenario).settings.hosts.length;
      return text['became-leader']({ place, term, votes, of });
    }
    case 'stepped-down':
      return text['stepped-down'][happening.why]({ place });
    case 'lost-leader':
      return text['lost-leader']({ ...parts.chorus, other: parts.replica(happening.leader) });
    case 'granted-vote':
      return text['granted-vote']({
        ...parts.chorus,
        other: parts.replica(happening.to),
        term: happening.term,
      });
    case 'refused-vote':
      return text['refused-vote'][happening.why]({
        ...parts.chorus,
        other: parts.replica(happening.to),
      });
    case 'appended': {
      // A log entry without a client is either carried over from before a mode switch (negative id) or a no-op.
      const what = parts.what(happening.id, happening.id < 0 ? whose.brought : whose.noOp);
      return text.appended({ place, what, index: happening.index });
    }
    case 'changed-members': {
      const { index, joint, members } = happening;
      return text['changed-members']({ place, others: parts.replicas(members), index, joint });
    }
    case 'transfer':
      return text.transfer[happening.step]({ place, other: parts.replica(happening.to) });
    case 'took-over':
      return text['took-over']({
        place,
        others: parts.replicas(happening.members),
        index: happening.index,
      });
    case 'rejoined':
      return text.rejoined({ place, other: parts.replica(happening.from), index: happening.index });
    case 'committed':
      return text.committed({ place, index: happening.index });
    case 'refused-entries':
      return text['refused-entries'][happening.why]({ place, index: happening.index });
    case 'truncated':
      return text.truncated({ place, from: happening.from, to: happening.to });
    case 'compacted':
    case 'installed-snapshot':
      return text[happening.kind]({ place, index: happening.index });
    case 'sent-snapshot': {
      const other = parts.replica(happening.to);
      return text['sent-snapshot']({ place, other, index: happening.index });
    }
    case 'read-index':
    case 'leased-read':
    case 'follower-read':
    case 'local-read':
      return text[happening.kind]({
        place,
        what: parts.what(happening.id),
        index: happening.index,
      });
    case 'forwarded':
      return text.forwarded({
        place,
        what: parts.what(happening.id),
        other: parts.replica(happening.to),
      });
    case 'gathering': {
      const { have, of, need } = happening;
      return text.gathering({ place, have, of, need });
    }
    case 'refused': {
      const what = parts.what(happening.id);
      return text.refused[happening.why === 'no-leader' ? 'noLeader' : 'other']({ place, what });
    }
    case 'duplicate-answered':
      return text['duplicate-answered']({ place, what: parts.what(happening.id) });
  }
}
