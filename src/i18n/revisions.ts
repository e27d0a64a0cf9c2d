import type { RevisionMessages } from './revisions/en.ts';

/**
 * Parameters of the notice shown when a link was made by another engine revision:
 * - `newer`, `migrated`, `same` (the replay is identical up to the last event): 1 means yes
 * - `now`, `was`: time in microseconds of the first violation, here and for the sender; absent if none
 * - `differences`: space-separated names of the engine's behaviour changes since that revision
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
  // Say that the replay is identical only if the run was not migrated from an older engine revision. `same` covers only
  // the part up to the link's playback position, and a migrated run may differ after that.
  if (replay['same'] === 1) return isMigrated ? made : `${made} ${words.same}`;
  return [
    made,
    // `same` is set only once the shared run has been replayed and compared with the original.
    ...('same' in replay ? [words.replayed({ now: at('now'), was: at('was') })] : []),
    ...(differences.length === 0 ? [] : [words.since({ differences })]),
  ].join(' ');
}
