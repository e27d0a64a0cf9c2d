/**
 * The types of the entries that a feature adds to the search (`Feature.loadSearchEntries`) and to
 * the Learn page (`Feature.loadLearnEntries`).
 */
import type { App } from '../../app/state/app.ts';
import type { ShellContext } from './context.ts';

export type SearchKind =
  | 'question'
  | 'database'
  | 'term'
  | 'model'
  | 'lesson'
  | 'scene'
  | 'story'
  | 'puzzle'
  | 'interview'
  | 'essay'
  | 'safeguard'
  | 'bug'
  | 'system'
  | 'page';

/**
 * An item that the search can find. Every language must have the same entries, each with the same
 * `parts`, because the search may find a match in one language and display it in another.
 */
export interface SearchEntry extends SearchableContent {
  readonly kind: SearchKind;
  /** An id that is unique among the entries of the same kind. */
  readonly id: string;
  readonly title: string;
  /**
   * Returns the length in seconds of the run that the entry opens, if it opens a run. This is a
   * function because the length is slow to compute, and is needed only once the entry is shown.
   */
  readonly runSeconds?: () => number;
  /**
   * Steps or demos within the entry that can be opened directly. The results list an entry only
   * once, with its best-matching part.
   */
  readonly parts?: readonly SearchableContent[];
}

export interface SearchableContent {
  /** The text shown below the title. */
  readonly summary: string;
  /** Other names that the search matches, but does not show. */
  readonly aliases?: readonly string[];
  /** Body text that the search matches, but does not show. */
  readonly text?: readonly string[];
  /**
   * The step number, starting at 1. It is set only if this content is a numbered step of an entry.
   */
  readonly step?: number;
  readonly open: (shell: ShellContext) => void;
}

/** The lists on the Learn page, in display order. An empty list is not shown. */
export const LEARN_ENTRY_KINDS = ['question', 'database', 'story', 'puzzle'] as const;

export interface LearnEntry extends Pick<SearchEntry, 'id' | 'title' | 'open'> {
  readonly kind: (typeof LEARN_ENTRY_KINDS)[number];
  readonly hint?: string;
  /** The heading of the collapsible group in which the entry is listed. */
  readonly topic?: string;
  readonly isDone?: (app: App) => boolean;
}

/**
 * The minimum length of a summary, in characters. Without a minimum, an answer that starts with
 * "No." would be cut off before it gives the reason.
 */
const SHORTEST_SUMMARY = 60;

/**
 * Returns the start of `text`, up to the first sentence end after `SHORTEST_SUMMARY` characters.
 */
export function leadingSentences(text: string): string {
  const end = text.slice(SHORTEST_SUMMARY).search(/[.?।]\s/);
  return end < 0 ? text : text.slice(0, SHORTEST_SUMMARY + end + 1);
}

/**
 * Replaces each `{placeholder}` in a text with an ellipsis. A placeholder's value comes from a run,
 * so it is unknown unless that run is open.
 */
export const withoutPlaceholders = (text: string): string => text.replaceAll(/\{[^{}]*\}/g, '…');
