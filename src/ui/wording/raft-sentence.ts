import { displayedDataOf } from '../../app/run/focus.ts';
import type { RaftNote } from '../../engine/internal.ts';
import type { SentenceParts, EventLogTextContext } from './parts.ts';

/** Returns the event log's sentence for a Raft event. */
export function raftSentence(
  { inspectorText, scenario }: EventLogTextContext,
  parts: SentenceParts,
  note: RaftNote,
): string {
  const { events: text, whose } = inspectorText.feed;
  const place = parts.placeName;
  const withPeer = (id: number) => ({ ...parts.loggingReplicas, peerName: parts.replicaName(id) });
  const withOperation = (id: number) => ({ place, operationName: parts.operationName(id) });
  switch (note.kind) {
    case 'became-pre-candidate':
      return text['became-pre-candidate'](parts.loggingReplicas);
    case 'became-candidate':
      return text['became-candidate']({ place, term: note.term });
    case 'became-leader': {
      const { term, votes } = note;
      if (note.promoted) return text.promoted({ place, term });
      const totalReplicas = note.of ?? displayedDataOf(scenario).settings.hosts.length;
      return text['became-leader']({ place, term, votes, totalReplicas });
    }
    case 'stepped-down':
      return text['stepped-down'][note.why]({ place });
    case 'lost-leader':
      return text['lost-leader'](withPeer(note.leader));
    case 'granted-vote':
      return text['granted-vote']({ ...withPeer(note.to), term: note.term });
    case 'refused-vote':
      return text['refused-vote'][note.why](withPeer(note.to));
    case 'appended': {
      // A log entry without a client is either carried over from before a mode switch (negative id) or a no-op.
      const operationName = parts.operationName(note.id, note.id < 0 ? whose.brought : whose.noOp);
      return text.appended({ place, operationName, logIndex: note.index });
    }
    case 'changed-members': {
      const { index: logIndex, joint, members } = note;
      return text['changed-members']({
        place,
        peerNames: parts.replicaNames(members),
        logIndex,
        joint,
      });
    }
    case 'transfer':
      return text.transfer[note.step]({ place, peerName: parts.replicaName(note.to) });
    case 'took-over':
      return text['took-over']({
        place,
        peerNames: parts.replicaNames(note.members),
        logIndex: note.index,
      });
    case 'rejoined':
      return text.rejoined({ place, peerName: parts.replicaName(note.from), logIndex: note.index });
    case 'committed':
      return text.committed({ place, logIndex: note.index });
    case 'refused-entries':
      return text['refused-entries'][note.why]({ place, logIndex: note.index });
    case 'truncated':
      return text.truncated({ place, firstIndex: note.from, lastIndex: note.to });
    case 'compacted':
    case 'installed-snapshot':
      return text[note.kind]({ place, logIndex: note.index });
    case 'sent-snapshot': {
      const peerName = parts.replicaName(note.to);
      return text['sent-snapshot']({ place, peerName, logIndex: note.index });
    }
    case 'read-index':
    case 'leased-read':
    case 'follower-read':
    case 'local-read':
      return text[note.kind]({ ...withOperation(note.id), logIndex: note.index });
    case 'forwarded':
      return text.forwarded({ ...withOperation(note.id), peerName: parts.replicaName(note.to) });
    case 'gathering': {
      const { have: reachableCount, of: totalReplicas, need: quorumSize } = note;
      return text.gathering({ place, reachableCount, totalReplicas, quorumSize });
    }
    case 'refused': {
      const operationName = parts.operationName(note.id);
      return text.refused[note.why === 'no-leader' ? 'noLeader' : 'other']({
        place,
        operationName,
      });
    }
    case 'duplicate-answered':
      return text['duplicate-answered'](withOperation(note.id));
  }
}
