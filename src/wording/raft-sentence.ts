import { focusOf } from '../app/run/focus.ts';
import type { RaftNote } from '../engine/index.ts';
import type { SentenceParts, TextContext } from './parts.ts';

export function raftSentence(
  { inspectorText, scenario }: TextContext,
  parts: SentenceParts,
  note: RaftNote,
): string {
  const { events: text, whose } = inspectorText.feed;
  const { place } = parts;
  switch (note.kind) {
    case 'became-pre-candidate':
      return text['became-pre-candidate'](parts.loggingReplicas);
    case 'became-candidate':
      return text['became-candidate']({ place, term: note.term });
    case 'became-leader': {
      const { term, votes } = note;
      const total = note.of ?? focusOf(scenario).settings.hosts.length;
      return text['became-leader']({ place, term, votes, total });
    }
    case 'stepped-down':
      return text['stepped-down'][note.why]({ place });
    case 'lost-leader':
      return text['lost-leader']({
        ...parts.loggingReplicas,
        other: parts.replicaName(note.leader),
      });
    case 'granted-vote':
      return text['granted-vote']({
        ...parts.loggingReplicas,
        other: parts.replicaName(note.to),
        term: note.term,
      });
    case 'refused-vote':
      return text['refused-vote'][note.why]({
        ...parts.loggingReplicas,
        other: parts.replicaName(note.to),
      });
    case 'appended': {
      // A log entry without a client is either carried over from before a mode switch (negative id) or a no-op.
      const what = parts.operationName(note.id, note.id < 0 ? whose.brought : whose.noOp);
      return text.appended({ place, what, index: note.index });
    }
    case 'changed-members': {
      const { index, joint, members } = note;
      return text['changed-members']({ place, others: parts.replicaNames(members), index, joint });
    }
    case 'transfer':
      return text.transfer[note.step]({ place, other: parts.replicaName(note.to) });
    case 'took-over':
      return text['took-over']({
        place,
        others: parts.replicaNames(note.members),
        index: note.index,
      });
    case 'rejoined':
      return text.rejoined({ place, other: parts.replicaName(note.from), index: note.index });
    case 'committed':
      return text.committed({ place, index: note.index });
    case 'refused-entries':
      return text['refused-entries'][note.why]({ place, index: note.index });
    case 'truncated':
      return text.truncated({ place, from: note.from, to: note.to });
    case 'compacted':
    case 'installed-snapshot':
      return text[note.kind]({ place, index: note.index });
    case 'sent-snapshot': {
      const other = parts.replicaName(note.to);
      return text['sent-snapshot']({ place, other, index: note.index });
    }
    case 'read-index':
    case 'leased-read':
    case 'follower-read':
    case 'local-read':
      return text[note.kind]({ place, what: parts.operationName(note.id), index: note.index });
    case 'forwarded':
      return text.forwarded({
        place,
        what: parts.operationName(note.id),
        other: parts.replicaName(note.to),
      });
    case 'gathering': {
      const { have, of: total, need } = note;
      return text.gathering({ place, have, total, need });
    }
    case 'refused': {
      const what = parts.operationName(note.id);
      return text.refused[note.why === 'no-leader' ? 'noLeader' : 'other']({ place, what });
    }
    case 'duplicate-answered':
      return text['duplicate-answered']({ place, what: parts.operationName(note.id) });
  }
}
