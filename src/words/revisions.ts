/** What became of a run that was made with another engine, used by the page and the command line. */
import type { RevisionMessages } from './revisions/en.ts';

/**
 * `newer`, `migrated`, `same` (to the last event what it was): 1 = yes. `now`, `was`: micros of the first
 * violation, absent = none. `differences`: names of what the engine does otherwise since, a blank between them.
 */
export type Replay = Readonly<Record<string, string | number>>;

export function revisionText(words: RevisionMessages, replay: Replay): string {
  const newer = replay['newer'] === 1;
  const at = (name: string): number | null => (name in replay ? Number(replay[name]) : null);
  const names = Object.entries(words.differences);
  const since = String(replay['differences']).split(' ');
  const differences = names.flatMap(([name, told]) => (since.includes(name) ? [told] : []));
  const isMigrated = replay['migrated'] === 1;
  const made = words.made({ newer }) + (isMigrated ? ` ${words.migrated}` : '');
  // A migrated run may differ later, although it is the same up to the link's moment.
  if (replay['same'] === 1) return isMigrated ? made : `${made} ${words.same}`;
  return [
    made,
    // Without `same` it has not been replayed yet.
    ...('same' in replay ? [words.replayed({ now: at('now'), was: at('was') })] : []),
    ...(differences.length === 0 ? [] : [words.since({ differences })]),
  ].join(' ');
}
