import { lineOfNote, operationsIn } from '../../engine/internal.ts';
import type {
  LogEvent,
  DynamoNote,
  MessageClass,
  Micros,
  RaftNote,
  BlockNote,
} from '../../engine/internal.ts';
import type { LoggedNote } from '../../formats/history/run-log.ts';
import { AGAIN_WITHIN, isOwn } from './select-messages.ts';
import type { RecordedRun } from './known.ts';
import type { NoteName, DiagramFilter } from './messages.ts';

/** The message class of each protocol event. Hiding a class in the diagram also hides its events. */
const KINDS: Readonly<Record<(RaftNote | DynamoNote | BlockNote)['kind'], MessageClass>> = {
  'became-pre-candidate': 'vote',
  'became-candidate': 'vote',
  'became-leader': 'vote',
  'stepped-down': 'vote',
  'lost-leader': 'vote',
  'granted-vote': 'vote',
  'refused-vote': 'vote',
  gathering: 'vote',
  appended: 'copy',
  'changed-members': 'vote',
  transfer: 'vote',
  'took-over': 'vote',
  rejoined: 'copy',
  committed: 'copy',
  'refused-entries': 'copy',
  truncated: 'copy',
  compacted: 'copy',
  'sent-snapshot': 'copy',
  'installed-snapshot': 'copy',
  'read-index': 'answer',
  'leased-read': 'answer',
  'follower-read': 'answer',
  'local-read': 'answer',
  forwarded: 'request',
  refused: 'answer',
  'duplicate-answered': 'answer',
  coordinated: 'request',
  unavailable: 'answer',
  acknowledged: 'answer',
  'timed-out': 'answer',
  'paxos-prepared': 'request',
  'paxos-promised': 'answer',
  'paxos-finishing': 'copy',
  'paxos-recognised': 'answer',
  'paxos-proposed': 'copy',
  'paxos-chosen': 'copy',
  'paxos-lost': 'answer',
  'hint-stored': 'repair',
  'hint-handed-off': 'repair',
  'no-hint': 'repair',
  'read-repaired': 'repair',
  superseded: 'repair',
  'anti-entropy-round': 'beat',
  'anti-entropy-found-difference': 'repair',
  suspected: 'repair',
  'alive-again': 'repair',
  'block-mined': 'copy',
  'block-reorg': 'repair',
  'block-confirmed': 'answer',
  'block-read': 'answer',
  'block-conflict': 'answer',
  'block-proposed': 'copy',
  'block-locked': 'vote',
  'block-decided': 'vote',
  'block-next-round': 'vote',
  'block-equivocated': 'copy',
};

const MOST_NOTES = 300;

export interface SelectedNote {
  readonly logged: LoggedNote;
  readonly line: LogEvent;
}

export interface NoteGroup extends NoteName {
  /** Index in the global event order. */
  readonly order: number;
  readonly lines: readonly LogEvent[];
}

export const matchesNoteName = (name: NoteName, { time, slot }: LoggedNote): boolean =>
  name.time === time && name.slot === slot;

function wanted(
  { slot, note }: LoggedNote,
  { onlyEndpoint, messageClasses }: DiagramFilter,
): boolean {
  // The cast is safe, because the kernel logs only the protocols' events here.
  const kind = KINDS[note.kind as keyof typeof KINDS];
  return messageClasses.includes(kind) && (onlyEndpoint === null || onlyEndpoint === slot);
}

/**
 * Returns the protocol events that match `filter`. `filter.hidesRepeats` omits quick repeats of an event at one replica,
 * unless they concern a displayed client.
 */
export function chooseNotes(
  { notes, operation }: RecordedRun,
  filter: DiagramFilter,
): readonly SelectedNote[] {
  const last = new Map<string, Micros>();
  const selected: SelectedNote[] = [];
  for (const logged of notes) {
    if (!wanted(logged, filter)) continue;
    const { time, slot, note } = logged;
    const named = operationsIn(note);
    if (filter.onlyOperation !== 0 && !named.includes(filter.onlyOperation)) continue;
    const alike = `${slot} ${note.kind}`;
    const again = time - (last.get(alike) ?? -Infinity) <= AGAIN_WITHIN;
    last.set(alike, time);
    if (again && filter.hidesRepeats && !named.some((id) => isOwn(filter, id))) continue;
    selected.push({ logged, line: lineOfNote(logged, operation) });
  }
  return selected;
}

/** Groups the protocol events since `from` by replica and time, keeping the newest MOST_NOTES groups. */
export function momentsOf(selected: readonly SelectedNote[], from: Micros): readonly NoteGroup[] {
  const found = new Map<string, NoteGroup>();
  for (const { logged, line } of selected) {
    const { time, slot, order } = logged;
    if (time < from) continue;
    const key = `${slot}/${time}`;
    const moment = found.get(key);
    if (!moment) found.set(key, { time, slot, order, lines: [line] });
    else found.set(key, { ...moment, lines: withLine(moment.lines, line) });
  }
  return [...found.values()].slice(-MOST_NOTES);
}

function withLine(lines: readonly LogEvent[], line: LogEvent): readonly LogEvent[] {
  const text = (one: LogEvent): string => JSON.stringify(one.event);
  const same = lines.findIndex((one) => text(one) === text(line));
  if (same < 0) return [...lines, line];
  return lines.map((one, at) => (at === same ? { ...one, count: one.count + 1 } : one));
}
