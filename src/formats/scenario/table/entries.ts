/** What the readers of the different forms of table take and return. */
import { foldedName } from '../../../engine/internal.ts';
import type { DecisionNote } from '../decision-notes.ts';
import type { Scale } from './cell.ts';

interface Position {
  /** In JSON, finding the line takes a pass over the text, so read this only for a message. */
  readonly line: number;
}

export interface Row extends Position {
  readonly cells: readonly string[];
  /** Each cell's position, if the row is spread over several lines. */
  readonly positions?: readonly Position[];
}

/** One cell, still unparsed: a bad cell matters only if both of its sites are chosen. */
export interface Entry {
  readonly from: string;
  readonly to: string;
  readonly text: string;
  readonly at: Position;
  readonly scale: Scale;
}

export interface Entries {
  readonly entries: readonly Entry[];
  /** The names on each axis. In a list of pairs, the first and the second of each pair. */
  readonly rowNames: readonly string[];
  readonly columnNames: readonly string[];
  readonly isGrid: boolean;
  /** The names of rows or columns that were left out, such as `Average`. */
  readonly skippedNames: readonly string[];
  readonly notes: readonly DecisionNote[];
}

export const MAX_PLACES = 1000;

const SUMMARY = /^(?:(?:grand|sub)?total|sum|average|avg|mean|median|min|max|notes?|comments?)$/;

export const isSummary = (name: string): boolean => SUMMARY.test(foldedName(name));
