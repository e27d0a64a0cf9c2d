import { useEffect, useState } from 'react';
import { createStore } from 'zustand/vanilla';
import type { ValueSubject } from '../text/datatypes/record.ts';
import type { Language } from '../text/load.ts';
import { useShell } from './context.ts';
import { retryWithBackoff } from './retry.ts';

/** Loads a lazy chunk. The function itself is the cache key, so its identity must be stable. */
export type ChunkLoader<Part> = (language: Language, subject?: ValueSubject) => Promise<Part>;

/** Cache of loaded chunks, so that a reopened panel renders immediately. */
const fetched = new Map<ChunkLoader<unknown>, Map<string, unknown>>();

/**
 * Builds the cache key from the language and the subject, because a chunk's text depends on both.
 * The subject is what the stored values represent, such as rupees.
 */
const cacheKey = (language: Language, subject: ValueSubject): string =>
  JSON.stringify([language, subject]);

function cachedChunk<Part>(
  load: ChunkLoader<Part>,
  language: Language,
  subject: ValueSubject,
): Part | null {
  return (fetched.get(load)?.get(cacheKey(language, subject)) as Part | undefined) ?? null;
}

/** A store with the number of chunks that are being downloaded. */
export const pendingLoadCountStore = createStore(() => 0);

async function trackPending<Part>(loading: Promise<Part>): Promise<Part> {
  pendingLoadCountStore.setState((count) => count + 1);
  try {
    return await loading;
  } finally {
    pendingLoadCountStore.setState((count) => count - 1);
  }
}

/** Loads and caches a chunk. A failed load is retried on the next call. */
export async function preloadChunk<Part>(
  load: ChunkLoader<Part>,
  language: Language,
  subject: ValueSubject = 'rupees',
): Promise<Part> {
  const part =
    cachedChunk(load, language, subject) ?? (await trackPending(load(language, subject)));
  const others = fetched.get(load) ?? new Map<string, unknown>();
  fetched.set(load, others.set(cacheKey(language, subject), part));
  return part;
}

/**
 * Loads a lazy chunk and returns it, or null until it has loaded. After a language change, the
 * chunk is loaded again, and the old one is returned in the meantime.
 *
 * If loading fails, the hook calls `onMissing`, and the caller can retry by changing `attempt`.
 * Without `onMissing`, the hook retries automatically.
 */
export function useLazy<Part>(
  load: ChunkLoader<Part> | null,
  onMissing?: (attempt: number) => void,
  attempt = 0,
): Part | null {
  const { language, words, valueKind = 'rupees' } = useShell();
  const subject = words.subject ?? valueKind;
  const [part, setPart] = useState(() => load && cachedChunk(load, language, subject));
  useEffect(() => {
    if (!load) return undefined;
    let wanted = true;
    const stop = retryWithBackoff(async () => {
      try {
        const loaded = await preloadChunk(load, language, subject);
        if (wanted) setPart(() => loaded);
      } catch (error) {
        if (!onMissing) throw error;
        if (wanted) onMissing(attempt);
      }
    });
    return () => {
      wanted = false;
      stop();
    };
  }, [load, language, subject, onMissing, attempt]);
  return part;
}

/** Like `useLazy`, but closes the open panel and shows a notice if the download fails. */
export function usePanelChunk<Part>(load: ChunkLoader<Part>): Part | null {
  const { app } = useShell();
  return useLazy(load, app.actions.reportPanelLoadFailure);
}
