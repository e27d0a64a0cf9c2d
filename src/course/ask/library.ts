/**
 * Builds the search index from the entries that the installed features offer.
 *
 * All languages share one index, but each language is downloaded and indexed separately, on demand.
 * Indexing runs on the main thread in short tasks, and the index can be searched while it is still
 * growing.
 */
import { createStore } from 'zustand/vanilla';
import { LANGUAGE_CHOICES } from '../../ui/text/load.ts';
import type { Language } from '../../ui/text/load.ts';
import { allPages, installedFeatures } from '../../ui/kit/registry.ts';
import type { SearchEntry } from '../../ui/kit/search-entry.ts';
import { SearchIndex, searchEntryKey } from './match/search-index.ts';
import { loadSearchWordings } from './wordings/load.ts';

type Entries = ReadonlyMap<string, SearchEntry>;

const pageEntries = (language: Language): SearchEntry[] =>
  allPages()
    .filter(({ isUnlisted }) => !isUnlisted)
    .map(({ id, title, hint }) => ({
      kind: 'page',
      id,
      title: title[language],
      summary: hint?.[language] ?? '',
      open: ({ app }) => app.actions.openPanel(id),
    }));

/** Indexing yields to the event loop after this long, so that typing stays smooth. */
const TASK_MS = 30;

class Library {
  readonly index = new SearchIndex();
  /**
   * A store that notifies its subscribers whenever the index has grown, so that they can search
   * again. `languages` is the number of languages that are fully indexed.
   */
  readonly progress = createStore(() => ({ languages: 0 }));
  private readonly indexed = new Map<Language, Map<string, SearchEntry>>();
  private readonly loads = new Map<Language, Promise<Entries>>();

  /**
   * Downloads and indexes the entries of a language, once. If that fails, the next call tries
   * again.
   */
  load(language: Language): Promise<Entries> {
    const load = this.loads.get(language) ?? this.add(language);
    this.loads.set(language, load);
    load.catch(() => this.loads.delete(language));
    return load;
  }

  /**
   * Loads all languages, and ignores those that fail to download. An offline user has only one
   * language cached. A query in another language then matches only through the synonyms in
   * match/concepts.ts.
   */
  async loadAll(): Promise<void> {
    await Promise.allSettled(LANGUAGE_CHOICES.map(({ id }) => this.load(id)));
  }

  /** Returns the entries of a language that have been indexed so far, by key. */
  entriesIn(language: Language): Map<string, SearchEntry> {
    return this.indexed.get(language) ?? this.indexed.set(language, new Map()).get(language)!;
  }

  /**
   * Indexes one language. Each feature's entries are added as soon as they arrive, so the first
   * results do not wait for the largest download.
   */
  private async add(language: Language): Promise<Entries> {
    const entries = this.entriesIn(language);
    const wordings = loadSearchWordings(language);
    const index = async (offered: readonly SearchEntry[] | Promise<readonly SearchEntry[]>) => {
      const [all, byKey] = await Promise.all([offered, wordings]);
      let taskEnd = performance.now() + TASK_MS;
      for (const entry of all) {
        const key = searchEntryKey(entry);
        if (entries.has(key)) continue;
        entries.set(key, entry);
        this.index.add(entry, byKey[key]);
        if (performance.now() < taskEnd) continue;
        await new Promise((resolve) => setTimeout(resolve));
        taskEnd = performance.now() + TASK_MS;
      }
      if (all.length > 0) this.progress.setState({});
    };
    await Promise.all(
      installedFeatures().map(({ loadSearchEntries }) =>
        index(loadSearchEntries?.(language) ?? []),
      ),
    );
    // `pageEntries` has generic entries for the app's pages. Index them last: the first entry with
    // a given key is kept, and a feature may offer its own entry for a page.
    await index(pageEntries(language));
    this.progress.setState(({ languages }) => ({ languages: languages + 1 }));
    return entries;
  }
}

/** The app's single search index, together with the entries that have been loaded into it. */
export const searchLibrary = new Library();
