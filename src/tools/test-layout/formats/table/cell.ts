/**
 * Parses the cells of a table of round-trip times, and the captions that give their unit and
 * direction.
 *
 * A cell may hold a number, a bound (`<30`), a range (`20-30`) or ping's statistics, and may have a
 * unit and a remark. The result is always a round trip in ms, so one-way times are doubled. A cell
 * that could have two meanings is reported as unreadable.
 */
import { DECISION_LIMITS } from '../../../model.ts';

/** How the numbers in a table are to be read, according to its captions. */
export interface LatencyNotation {
  /** The unit of a number written without one. */
  readonly unit?: string;
  readonly direction?: 'one-way' | 'round-trip' | 'unclear';
  /**
   * The names of the statistics in a cell such as `27/28/31`. If absent, ping's min/avg/max is
   * assumed.
   */
  readonly statistics?: readonly string[];
}

export interface ParsedLatencyCell {
  readonly ms: number;
  readonly isOneWay: boolean;
  /** The form of the cell, if it is not a single number. */
  readonly form?: 'bound' | 'range' | 'summary';
  /** Any text after the time, which was ignored. */
  readonly remark?: string;
}

const LONGEST_CELL = 100;

const NOT_MEASURED = /^(?:[-\u2010-\u2015\u2212:]*|x|#?n\/?a|nan|null|none)$/i;
const NUMBER = String.raw`([+-]?(?:\d+(?:[.,]\d*)?|[.,]\d+)(?:e[+-]?\d+)?)`;
const TIME = String.raw`${NUMBER} ?((?:[muμ]|milli|micro)?s(?:ecs?|econds?)?)?`;
const whole = (pattern: string): RegExp => new RegExp(`^${pattern}$`, 'i');
const SINGLE = whole(TIME);
const BOUND = whole(`(?:<=?|≤|&lt;|under|less than) ?${TIME}`);
const RANGE = whole(`${TIME} ?(?:[-–—~]|to) ?${TIME}`);
const ABOUT = /^(?:\\?[~∼≈]|about|approx\.?|ca\.) ?/i;
/**
 * Matches what may follow a time and is ignored: a deviation, a footnote mark, a full stop or the
 * name of a statistic.
 */
const ASIDE = / ?(?:(?:±|\+\/?-) ?[\d.,]+|[*†‡]+$|(?<=s)\.$|\((?:p50|avg|median)\)$|\[\^?\w\]$)/g;
const DIRECTION = /(?<=[\ds]) \(?(?:(one[- ]way)|rtt|round[- ]trip)\)?$/i;
const PING_LABEL = /^(?:rtt |round-trip )?min\/avg\/max(?:\/\w+)? ?[=:] ?/i;
const WINDOWS_PING = /^minimum = (\w+), maximum = (\w+), average = (\w+)$/i;
/**
 * Matches text that is meant as a time, even if it cannot be parsed. This lets a cell such as
 * `>300` be reported as unreadable, instead of being taken for a site's name.
 */
const LIKE_A_TIME = /^(?:[>≥]=? ?\d|\d[\d.,]* ?(?:ms)? ?(?:[(/+?]|[-–] ?[\d.]+$))/i;
/** Matches a list of samples, as in `24.8, 26.2` or `24 ms and 26 ms`. */
const SEVERAL = /^\d[\d.]* ?(?:m?s)?(?:[,;] | (?:and|or|&) )\d/i;
/** Matches a date, or a numbered name such as `1 (Mumbai)`. */
const NOT_A_TIME = /^(?:\d\d?\/\d\d?\/20\d\d\b|20\d\d[-/]\d\d?\b|\d+ \(\p{Lu}\p{Ll})/u;

/**
 * Matches a remark after a time. It can be in brackets, follow a comment marker such as `#`, or
 * follow the unit and start with a word such as "via".
 */
const REMARK =
  /(?<=[\ds]) ?(?:\(\p{L}[^()]+\)|\[\p{L}[^[\]]+\]|(?:#|\/\/| [-–—] ) ?\p{L}.*)$|(?<=\d ?[mμu]?s),? (?:via|over|through|with|without|when|during) .+$/iu;

const plain = (text: string): string =>
  text
    // Replace superscript digits first. NFKC would turn the footnote mark in 28¹ into a third
    // digit.
    .replace(/[⁰¹²³⁴-⁹]/g, '*')
    .normalize('NFKC')
    .replace(/[\u0966-\u096f]/g, (digit) => String(digit.charCodeAt(0) - 0x966))
    .replace(/^'/, '')
    .trim();

const bare = (text: string): string =>
  text
    .replace(DIRECTION, '')
    .replace(ABOUT, '')
    .replace(ASIDE, '')
    .replace(PING_LABEL, '')
    .replace(WINDOWS_PING, '$1/$3/$2');

/**
 * Splits a cell into its time and the remark after it. A remark that mentions a unit or a one-way
 * direction is not split off, because it may change what the number means.
 */
function withoutRemark(text: string): { readonly time: string; readonly remark?: string } {
  const found = REMARK.exec(text);
  // Do not treat a statistic or a direction in brackets as a remark, because the parser understands
  // those.
  if (!found || !REMARK.test(bare(text))) return { time: text };
  const remark = found[0].replace(/^[ ,]+/, '');
  const { unit, direction } = notationFromCaptions([remark]);
  const isMeaningful = unit ?? (direction && direction !== 'round-trip');
  return isMeaningful || NOT_A_TIME.test(text)
    ? { time: text }
    : { time: text.slice(0, found.index).trim(), remark };
}

/** Returns true if the cell looks like a latency, even one that cannot be parsed. */
export function isLatencyCell(cell: string): boolean {
  if (cell === '' || cell.length > LONGEST_CELL) return false;
  if (SINGLE.test(cell)) return true;
  const text = bare(withoutRemark(plain(cell)).time);
  return (
    !NOT_A_TIME.test(text) &&
    [SINGLE, BOUND, RANGE, LIKE_A_TIME, SEVERAL].some((form) => form.test(text))
  );
}

/**
 * Returns true if the cell is a single number. Cells such as `1-3` and `24/7` do not count, because
 * they could be remarks instead of times.
 */
export const isSingleLatency = (cell: string): boolean => SINGLE.test(plain(cell));

/**
 * Returns true for the word "self". In place of a time it marks the diagonal, but anywhere else it
 * is a name.
 */
export const isSelfMarker = (cell: string): boolean => /^self$/i.test(cell);

/**
 * Returns true if the cell could be a name, because it is neither a time nor a marker for "not
 * measured".
 */
export const isNameCell = (cell: string): boolean =>
  !isLatencyCell(cell) && !NOT_MEASURED.test(cell);

/** Splits a heading into lower-case words, so that `avgRtt_ms` becomes `avg rtt ms`. */
export const normalizeHeading = (heading: string): string =>
  plain(heading)
    .replace(/(?<=[a-z])(?=[A-Z])|[_\u2010-\u2015-]/g, ' ')
    .toLowerCase();

const TYPICAL = [
  /\b(?:median|p ?50|50th)\b/,
  /\b(?:avg|average|mean)\b/,
  /\b(?:rtt|round ?trips?)\b/,
  /\b(?:latenc(?:y|ies)|ping|delay|one ?way|owd|ms)\b/,
];
const EXTREME = /\b(?:min|max|minimum|maximum|best|worst|p ?(?!50)\d+)\b/;
const OTHER_MEASURE =
  /\b(?:jitter|loss|mdev|std ?dev|km|miles|distance|hops|[mg]bps|bandwidth|cost|count|samples)\b/;

export const isNonLatencyHeading = (heading: string): boolean =>
  OTHER_MEASURE.test(normalizeHeading(heading));

/**
 * Returns the index of the heading that best describes a typical round trip, such as a median or an
 * average. Returns -1 if there is no single best heading.
 */
export function findTypicalLatencyHeading(headings: readonly string[]): number {
  let left = headings
    .map((heading, at) => ({ words: normalizeHeading(heading), at }))
    .filter(({ words }) => !EXTREME.test(words) && !OTHER_MEASURE.test(words));
  for (const pattern of TYPICAL) {
    const matching = left.filter(({ words }) => pattern.test(words));
    if (matching.length === 1) return matching[0]!.at;
    if (matching.length > 1) left = matching;
  }
  return -1;
}

/**
 * Matches a unit as in "(s)", "in seconds" and "rtt_us". It does not match the country in "in US",
 * or the plural in "Region(s)".
 */
const UNIT =
  /(?:(?:^| )[([]|\b(?:[Ii]n|IN|[Uu]nits?:?),? |_|(?<=[a-z])(?=Us|Sec|Micro))(?:((?:[μu]|(?<! )U)s(?:ec)?|[Mm]icros(?:econds)?|MICROSECONDS)|[Ss](?:ecs?|econds|ECS?|ECONDS)?)(?=[)\].,:]| \(|$)/;
/**
 * Matches "us" where it means the country, as in "east_us". After the name of a measure, as in
 * "rtt_us", it means microseconds.
 */
const COUNTRY =
  /(?<!rtts?|lat|latenc(?:y|ies)|times?|way|trips?|avg|average|mean|median|p\d\d|ping|delay|owd|value|duration)(?:_|(?<=[a-z]))us\b/gi;
const ONE_WAY = String.raw`(?:\b(?:(?:one|1|each) ?way|owd|unidirectional|ek ?tarfa)\b|एक ?तरफ़)`;
const ROUND_TRIP = String.raw`\b(?:rtts?|round ?trips?)\b`;
const HALF_TRIP = new RegExp(
  `(?:half|1[/⁄]2) ?(?:of )?(?:the |an? )?${ROUND_TRIP}|${ROUND_TRIP} ?[/÷] ?2`,
  'g',
);
/**
 * Matches a phrase that mentions a direction only for contrast, as in "not one-way" or "double for
 * the round trip". Such a phrase names the opposite of the table's real direction.
 */
const CONTRAST = new RegExp(
  String.raw`\b(?:not|(?:double|halve|by 2|by two)[a-z ]{0,12} for|to get|twice|2 ?[x×*]) ?(?:the |an? )?(?:${ONE_WAY}|${ROUND_TRIP})|${ONE_WAY} is (?:about )?half\b|measured each way`,
  'g',
);
const DIRECTIONS = [new RegExp(ONE_WAY), new RegExp(ROUND_TRIP)];
const STATISTIC = String.raw`(?:min|max|avg|average|mean|median|p\d+|mdev|stddev|jitter|loss)`;
const STATISTICS = new RegExp(String.raw`\b${STATISTIC}(?: ?/ ?${STATISTIC})+`);

/**
 * Reads the unit, the direction and the order of statistics from a table's title, headings and
 * footnotes.
 */
export function notationFromCaptions(captions: readonly string[]): LatencyNotation {
  const unit = captions
    .map((caption) => UNIT.exec(plain(caption).replace(COUNTRY, '')))
    .findLast(Boolean);
  const words = normalizeHeading(captions.join('\n').replaceAll(', ', ' '))
    .replace(HALF_TRIP, 'one way')
    .replace(CONTRAST, '');
  const [isOneWay, isRoundTrip] = DIRECTIONS.map((direction) => direction.test(words));
  const statistics = STATISTICS.exec(words)?.[0].split('/');
  return {
    ...(unit && { unit: unit[1] ? 'μs' : 's' }),
    ...(isRoundTrip && { direction: 'round-trip' }),
    ...(isOneWay && { direction: isRoundTrip ? 'unclear' : 'one-way' }),
    ...(statistics && { statistics }),
  };
}

const AFTER_SUBJECT =
  /\b(?:is|are|was|were|in|between|from|measured|given|shown|expressed|reported)\b|[([]/;
const LATENCY = /^(?:latenc(?:y|ies)|rtts?|owd|trips?|delays?|pings?)$/;
/**
 * Matches general words, such as "time" or "values", with which a footnote can refer to the table's
 * numbers. Such a word counts only if no more specific word qualifies it. For example, a footnote
 * on "time" is about the table, but one on "recovery time" is not.
 */
const GENERAL =
  /^(?:all|the|these|this|they|each|every(?:thing)?|above|here|nb|one|way|round|table|data|entries|avg|mean|p|(?:note|time|timing|value|number|figure|cell|result|measurement|unit|median|average)s?)$/;

/**
 * Returns the sentences of a footnote that are about the table's times. A sentence such as
 * "Timeouts are in seconds" is left out.
 */
export const sentencesAboutLatency = (footnote: string): string[] =>
  footnote.split(/[.;] /).filter((sentence) => {
    const [opening = '', rest] = normalizeHeading(sentence).split(AFTER_SUBJECT, 2);
    const subject =
      opening
        .split(/[:,](?= ?[a-z])/)
        .at(-1)!
        .match(/[a-z]+/g) ?? [];
    const noun = subject.findLast((word) => !GENERAL.test(word));
    return rest === undefined || noun === undefined || LATENCY.test(noun);
  });

const msPer = (unit: string): number =>
  /^s/i.test(unit) ? 1000 : /^(?:[uμ]|micro)/i.test(unit) ? 0.001 : 1;

function numberIn(text: string, scale: LatencyNotation): Omit<ParsedLatencyCell, 'isOneWay'> {
  const msOf = (number?: string, unit = scale.unit ?? 'ms'): number =>
    Number(number?.replace(',', '.')) * msPer(unit);
  const single = SINGLE.exec(text);
  const bound = BOUND.exec(text);
  const range = RANGE.exec(text);
  if (single) return { ms: msOf(single[1], single[2]) };
  if (bound) return { ms: msOf(bound[1], bound[2]), form: 'bound' };
  if (range) {
    const low = msOf(range[1], range[2] ?? range[4]);
    const high = msOf(range[3], range[4]);
    return { ms: low >= 0 && low <= high ? (low + high) / 2 : NaN, form: 'range' };
  }
  const parts = text.split('/').map((part) => SINGLE.exec(part.trim()));
  const times = parts.map((part) => msOf(part?.[1], part?.[2] ?? parts.at(-1)?.[2]));
  const { statistics } = scale;
  if (statistics && times.length >= statistics.length)
    return { ms: times[findTypicalLatencyHeading(statistics)] ?? NaN, form: 'summary' };
  const [min = NaN, avg = NaN, max = NaN] = times;
  return { ms: times.length <= 4 && min <= avg && avg <= max ? avg : NaN, form: 'summary' };
}

type Unreadable = 'bad-cell' | 'ambiguous-cell' | 'several-times';

/**
 * Parses a cell as a round-trip time. Returns null if nothing was measured, or the kind of error if
 * the cell is unreadable. For example, `1,200` is ambiguous, because it could mean 1.2 or 1200.
 */
export function parseLatencyCell(
  written: string,
  scale: LatencyNotation,
): ParsedLatencyCell | null | Unreadable {
  const cell = plain(written);
  if (NOT_MEASURED.test(cell) || isSelfMarker(cell)) return null;
  if (cell.length > LONGEST_CELL) return 'bad-cell';
  if (SEVERAL.test(cell)) return 'several-times';
  const { time: text, remark } = withoutRemark(cell);
  const time = numberIn(bare(text), scale);
  if (time.form !== 'summary' && /(?<!\d)[1-9],\d{3}(?![\de])/i.test(text)) return 'ambiguous-cell';
  const stated = DIRECTION.exec(text);
  const isOneWay = stated ? stated[1] !== undefined : scale.direction === 'one-way';
  const ms = Number((isOneWay ? 2 * time.ms : time.ms).toPrecision(12));
  return ms >= 0 && ms <= DECISION_LIMITS.roundTripMs
    ? { ...time, ms, isOneWay, ...(remark && { remark }) }
    : 'bad-cell';
}

export function parseRoundTripMs(
  written: string,
  scale: LatencyNotation = {},
): number | null | Unreadable {
  const time = parseLatencyCell(written, scale);
  return time === null || typeof time === 'string' ? time : time.ms;
}
