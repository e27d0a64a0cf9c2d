/** Sentences for the notes of a leader that calls other services. */
import type { CallNote } from '../../engine/index.ts';
import { named, placeName } from '../../words/names.ts';
import type { Parts, Tongue } from './parts.ts';

export function callSentence({ inside, words }: Tongue, parts: Parts, note: CallNote): string {
  const { calls } = inside.feed.says;
  const both = { place: parts.place, other: placeName(words, note.callee) };
  if (note.kind === 'breaker') return calls.breaker[note.state](both);
  const about = { ...both, what: parts.what(note.id) };
  if (note.kind === 'call-returned') return calls[note.answer](about);
  const act = Object.hasOwn(calls.acts, note.act) ? named(calls.acts, note.act) : calls.acts.other;
  return calls[note.again ? 'again' : 'asks']({ ...about, act });
}
