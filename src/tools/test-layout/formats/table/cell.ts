/** The times in a table's cells, and the captions that say how to read them. */
import { DECISION_LIMITS } from '../../../model.ts';

export interface LatencyNotation {
  /** The unit of a number written without one. */
  readonly unit?: string;
  readonly direction?: 'one-way' | 'round-trip' | 'unclear';
  /** What the numbers of a cell such as `27/28/31` are, if not ping's min/avg/max. */
  readonly statistics?: readonly string[];
}

export interface CellTime {
  readonly ms: number;
  readonly isOneWay: boolean;
  /** Set if the cell gives no single number. */
  readonly form?: 'bound' | 'range' | 'summary';
  /** What followed the time, and was skipped. */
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
/** What may follow a time: a deviation, a footnote's mark, a full stop or its statistic. */
const ASIDE = / ?(?:(?:±|\+\/?-) ?[\d.,]+|[*†‡]+$|(?<=s)\.$|\((?:p50|avg|median)\)$|\[\^?\w\]$)/g;
const DIRECTION = /(?<=[\ds]) \(?(?:(one[- ]way)|rtt|round[- ]trip)\)?$/i;
const PING_LABEL = /^(?:rtt |round-trip )?min\/avg\/max(?:\/\w+)? ?[=:] ?/i;
const WINDOWS_PING = /^minimum = (\w+), maximum = (\w+), average = (\w+)$/i;
/** Meant as a time, readable or not, so that `>300` is reported as a cell and not taken for a name. */
const LIKE_A_TIME = /^(?:[>≥]=? ?\d|\d[\d.,]* ?(?:ms)? ?(?:[(/+?]|[-–] ?[\d.]+$))/i;
/** A list of samples, as in `24.8, 26.2` or `24 ms and 26 ms`. */
const SEVERAL = /^\d[\d.]* ?(?:m?s)?(?:[,;] | (?:and|or|&) )\d/i;
/** A date, or a numbered name such as `1 (Mumbai)`. */
const NOT_A_TIME = /^(?:\d\d?\/\d\d?\/20\d\d\b|20\d\d[-/]\d\d?\b|\d+ \(\p{Lu}\p{Ll})/u;

/** Words after a time: in brackets, after a comment's mark, or after its unit and a word such as "via". */
const REMARK =
  /(?<=[\ds]) ?(?:\(\p{L}[^()]+\)|\[\p{L}[^[\]]+\]|(?:#|\/\/| [-–—] ) ?\p{L}.*)$|(?<=\d ?[mμu]?s),? (?:via|over|through|with|without|when|during) .+$/iu;

const plain = (text: string): string =>
  text
    // NFKC would turn the footnote's mark of 28¹ into a third digit.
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

/** Splits a remark from a time. One that may change what the number means, by a unit or a direction, stays on it. */
function withoutRemark(text: string): { readonly time: string; readonly remark?: string } {
  const found = REMARK.exec(text);
  // A statistic or a direction in brackets is understood, and is no remark.
  if (!found || !REMARK.test(bare(text))) return { time: text };
  const remark = found[0].replace(/^[ ,]+/, '');
  const { unit, direction } = scaleOf([remark]);
  const isMeaningful = unit ?? (direction && direction !== 'round-trip');
  return isMeaningful || NOT_A_TIME.test(text)
    ? { time: text }
    : { time: text.slice(0, found.index).trim(), remark };
}

export function isTime(cell: string): boolean {
  if (cell === '' || cell.length > LONGEST_CELL) return false;
  if (SINGLE.test(cell)) return true;
  const text = bare(withoutRemark(plain(cell)).time);
  return (
    !NOT_A_TIME.test(text) &&
    [SINGLE, BOUND, RANGE, LIKE_A_TIME, SEVERAL].some((form) => form.test(text))
  );
}

/** One number, unlike `1-3` or `24/7`, which could as well be remarks. */
export const isPlainTime = (cell: string): boolean => SINGLE.test(plain(cell));

/** Marks the diagonal where a time belongs, but is a name anywhere else. */
export const isSelf = (cell: string): boolean => /^self$/i.test(cell);

export const isName = (cell: string): boolean => !isTime(cell) && !NOT_MEASURED.test(cell);

/** A heading in lower-case words: `avgRtt_ms` becomes `avg rtt ms`. */
export const wordsOf = (heading: string): string =>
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

export const isOtherMeasure = (heading: string): boolean => OTHER_MEASURE.test(wordsOf(heading));

/** The index of the one heading that best names a typical round trip, or -1. */
export function typicalOf(headings: readonly string[]): number {
  let left = headings
    .map((heading, at) => ({ words: wordsOf(heading), at }))
    .filter(({ words }) => !EXTREME.test(words) && !OTHER_MEASURE.test(words));
  for (const pattern of TYPICAL) {
    const matching = left.filter(({ words }) => pattern.test(words));
    if (matching.length === 1) return matching[0]!.at;
    if (matching.length > 1) left = matching;
  }
  return -1;
}

/** Matches "(s)", "in seconds" and "rtt_us", but neither the country in "in US" nor "Region(s)". */
const UNIT =
  /(?:(?:^| )[([]|\b(?:[Ii]n|IN|[Uu]nits?:?),? |_|(?<=[a-z])(?=Us|Sec|Micro))(?:((?:[μu]|(?<! )U)s(?:ec)?|[Mm]icros(?:econds)?|MICROSECONDS)|[Ss](?:ecs?|econds|ECS?|ECONDS)?)(?=[)\].,:]| \(|$)/;
/** The country, as in "east_us". After the name of a measure, the same letters are a unit. */
const COUNTRY =
  /(?<!rtts?|lat|latenc(?:y|ies)|times?|way|trips?|avg|average|mean|median|p\d\d|ping|delay|owd|value|duration)(?:_|(?<=[a-z]))us\b/gi;
const ONE_WAY = String.raw`(?:\b(?:(?:one|1|each) ?way|owd|unidirectional|ek ?tarfa)\b|एक ?तरफ़)`;
const ROUND_TRIP = String.raw`\b(?:rtts?|round ?trips?)\b`;
const HALF_TRIP = new RegExp(
  `(?:half|1[/⁄]2) ?(?:of )?(?:the |an? )?${ROUND_TRIP}|${ROUND_TRIP} ?[/÷] ?2`,
  'g',
);
/** A mention of what the times are not, as in "not one-way" or "double for the round trip". */
const CONTRAST = new RegExp(
  String.raw`\b(?:not|(?:double|halve|by 2|by two)[a-z ]{0,12} for|to get|twice|2 ?[x×*]) ?(?:the |an? )?(?:${ONE_WAY}|${ROUND_TRIP})|${ONE_WAY} is (?:about )?half\b|measured each way`,
  'g',
);
const DIRECTIONS = [new RegExp(ONE_WAY), new RegExp(ROUND_TRIP)];
const STATISTIC = String.raw`(?:min|max|avg|average|mean|median|p\d+|mdev|stddev|jitter|loss)`;
const STATISTICS = new RegExp(String.raw`\b${STATISTIC}(?: ?/ ?${STATISTIC})+`);

/** What a table's title, headings and footnotes say about its numbers. */
export function scaleOf(captions: readonly string[]): LatencyNotation {
  const unit = captions
    .map((caption) => UNIT.exec(plain(caption).replace(COUNTRY, '')))
    .findLast(Boolean);
  const words = wordsOf(captions.join('\n').replaceAll(', ', ' '))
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
/** Words that refer to a table's numbers only if no other word narrows them, as "recovery" does "time". */
const GENERAL =
  /^(?:all|the|these|this|they|each|every(?:thing)?|above|here|nb|one|way|round|table|data|entries|avg|mean|p|(?:note|time|timing|value|number|figure|cell|result|measurement|unit|median|average)s?)$/;

/** The sentences of a footnote that speak of the table's times, unlike "Timeouts are in seconds". */
export const aboutTimes = (footnote: string): string[] =>
  footnote.split(/[.;] /).filter((sentence) => {
    const [opening = '', rest] = wordsOf(sentence).split(AFTER_SUBJECT, 2);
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

function numberIn(text: string, scale: LatencyNotation): Omit<CellTime, 'isOneWay'> {
  const msOf = (number?: string, unit = scale.unit ?? 'ms'): number =>
    Number(number?.replace(',', '.')) * msPer(unit);
  const [single, bound, range] = [SINGLE, BOUND, RANGE].map((form) => form.exec(text));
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
    return { ms: times[typicalOf(statistics)] ?? NaN, form: 'summary' };
  const [min = NaN, avg = NaN, max = NaN] = times;
  return { ms: times.length <= 4 && min <= avg && avg <= max ? avg : NaN, form: 'summary' };
}

type Unreadable = 'bad-cell' | 'ambiguous-cell' | 'several-times';

/** Parses a cell as a round trip; null if none was measured. `1,200` is ambiguous: it could mean 1.2 or 1200. */
export function timeIn(written: string, scale: LatencyNotation): CellTime | null | Unreadable {
  const cell = plain(written);
  if (NOT_MEASURED.test(cell) || isSelf(cell)) return null;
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

export function roundTripIn(
  written: string,
  scale: LatencyNotation = {},
): number | null | Unreadable {
  const time = timeIn(written, scale);
  return time === null || typeof time === 'string' ? time : time.ms;
}
