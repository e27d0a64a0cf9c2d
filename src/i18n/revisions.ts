import type { RevisionMessages } from './revisions/en.ts';

/**
 * Parameters of the notice shown when a link was made by another engine revision:
 * - `newer`, `migrated`, `same` (the replay is identical up to the last event): 1 means yes
 * - `unfinished`: 1 if the run goes on after the link's moment, so that `same` covers only its beginning
 * - `now`, `was`: time in microseconds of the first violation, here and for the sender; absent if none
 * - `differences`: space-separated names of the engine's behaviour changes since that revision
 */
export type Replay = Readonly<Record<string, string | number>>;

/** Changes to a measure. The trace hash does not cover measures, so these also apply to an identical replay. */
const MEASURE_CHANGES: ReadonlySet<string> = new Set([
  'same-value',
  'late-hint-loss',
  'retracted-loss',
  'switch-ancestry',
  'seen-before-switch',
  'retry-attempts',
  'led-throughout',
  'rejected-retry',
  'owners-lack-it',
]);

export function revisionText(words: RevisionMessages, replay: Replay): string {
  const isNewerEngine = replay['newer'] === 1;
  const at = (name: string): number | null => (name in replay ? Number(replay[name]) : null);
  const names = Object.entries(words.differences);
  const isSame = replay['same'] === 1;
  const all = String(replay['differences']).split(' ').filter(Boolean);
  const mayDifferLater =
    replay['unfinished'] === 1 && all.some((name) => !MEASURE_CHANGES.has(name));
  const since = all.filter((name) => !isSame || mayDifferLater || MEASURE_CHANGES.has(name));
  const engineChanges = names.flatMap(([name, text]) => (since.includes(name) ? [text] : []));
  const isMigrated = replay['migrated'] === 1;
  return [
    words.made({ isNewerEngine }),
    ...(isMigrated ? [words.migrated] : []),
    // Say that the replay is identical only if the run was not migrated from an older engine revision. `same` covers
    // only the part up to the link's playback position, and a migrated run may differ after that.
    ...(isSame && !isMigrated ? [mayDifferLater ? words.sameSoFar : words.same] : []),
    // `same` is set only once the shared run has been replayed and compared with the original.
    ...('same' in replay && !isSame
      ? [words.replayed({ violationAt: at('now'), originalViolationAt: at('was') })]
      : []),
    ...(engineChanges.length === 0 ? [] : [words.since({ engineChanges })]),
  ].join(' ');
}
