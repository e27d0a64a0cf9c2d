/**
 * The types and helpers that are shared by the parsers for the different forms of a table of
 * round-trip times.
 */
import { normalizeName } from '../../../../engine/internal.ts';
import type { DecisionNote } from '../decision-notes.ts';
import type { LatencyNotation } from './cell.ts';

interface SourcePosition {
  /**
   * The line number in the pasted text. Read this property only when building an error message. For
   * JSON input it is slow, because it is computed by scanning the text.
   */
  readonly line: number;
}

export interface LatencyTableRow extends SourcePosition {
  readonly cells: readonly string[];
  /** Each cell's position, if the row is spread over several lines. */
  readonly positions?: readonly SourcePosition[];
}

/**
 * One cell of the table, with its two sites. Its text is parsed later, because a bad cell matters
 * only if the user chooses both sites.
 */
export interface LatencyEntry {
  readonly from: string;
  readonly to: string;
  readonly text: string;
  readonly position: SourcePosition;
  readonly scale: LatencyNotation;
}

/** The contents of a table of round-trip times, before the times are parsed. */
export interface LatencyEntries {
  readonly entries: readonly LatencyEntry[];
  /**
   * The site names on each axis of a matrix. For a list of pairs, `rowNames` has the first name of
   * each pair, and `columnNames` the second.
   */
  readonly rowNames: readonly string[];
  readonly columnNames: readonly string[];
  readonly isGrid: boolean;
  /** The names of rows or columns that were left out, such as `Average`. */
  readonly skippedNames: readonly string[];
  readonly notes: readonly DecisionNote[];
}

export const MAX_TABLE_SITES = 1000;

const SUMMARY = /^(?:(?:grand|sub)?total|sum|average|avg|mean|median|min|max|notes?|comments?)$/;

/**
 * Matches a label such as "within one region" or "in the DC", which is not a site's name. It
 * deliberately does not match "in" directly before a word such as "DC" or "site". For example,
 * "IN-DC" is the name of a site in India.
 */
const WITHIN =
  /^(?:(?:within|inside) .|(?:in(?= (?:the|an?|one|each|any|same) |[- ]?(?:region|zone|az))|intra|same|cross|inter|between)[- ]?(?:(?:the|an?|one|each|any|same|single) )*(?:region|(?:availability )?zone|az|dc|data ?cent(?:er|re)|site|city|rack)s?(?:$|[ :(]))/i;

/** Matches a site name that starts with India's country code in capitals, such as "IN-Zone". */
const INDIA = /^IN[- ]?(?:[Rr]egion|[Zz]one|REGION|ZONE|AZ|az)/;

/**
 * An invisible character that is appended to a cell to force it to be read as a site name, even if
 * it looks like a label or like "not measured".
 */
export const SITE_NAME_MARKER = '\u2063';

/**
 * Returns true for a label such as "within one region" or "intra-AZ", which describes where a time
 * applies instead of naming a site.
 */
export const isScopeLabel = (name: string): boolean =>
  WITHIN.test(name) && !INDIA.test(name) && !name.endsWith(SITE_NAME_MARKER);

/**
 * Returns true for a row or column label that is not a site, such as "Average" or "within one
 * region".
 */
export const isSummaryLabel = (name: string): boolean =>
  SUMMARY.test(normalizeName(name)) || isScopeLabel(name);
