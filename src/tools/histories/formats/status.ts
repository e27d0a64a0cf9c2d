/**
 * The outcome of an operation in an imported history. `absent`: the key does not exist. `mismatch`: the expected
 * version was wrong. `unknown`: the operation may take effect later, or never.
 */
export type OperationStatus = 'ok' | 'fail' | 'absent' | 'mismatch' | 'unknown';

/** The words for each status in history files, including those of MIT 6.5840's labs (ErrMaybe) and Maelstrom. */
const WORDS: readonly (readonly [OperationStatus, RegExp])[] = [
  ['ok', /^(|ok|success(ful)?|succeeded|committed|nil|null|none|noerror)$/],
  [
    'unknown',
    /timeout|timedout|deadline|brokenpipe|connectionreset|^(err)?(maybe|unknown|indeterminate|info)$/,
  ],
  ['absent', /^(err)?(nokey|nosuchkey|(key)?notfound|(key)?doesnotexist)$/],
  ['mismatch', /^(err)?version(mismatch)?$/],
  ['fail', /^(fail|failed|aborted|rejected)$/],
];

/** Parses a status word such as `ErrNoKey`. Returns null if it is not recognized. */
export function parseStatusWord(text: string): OperationStatus | null {
  const word = text.toLowerCase().replace(/[\s_<>-]/g, '');
  return WORDS.find(([, words]) => words.test(word))?.[0] ?? null;
}

/** Parses an HTTP status such as `200` or `"404 Not Found"`. 202 is not `ok`, since it only means queued. */
export function parseHttpStatus(text: string, isRead: boolean): OperationStatus | null {
  const code = /^\s*(\d{3})(\s|$)/.exec(text)?.[1];
  if (code === '200' || code === '201' || code === '204') return 'ok';
  return code === '404' && isRead ? 'absent' : null;
}

/** True if an unrecognized status is clearly an error, such as `ErrBusy` or `503`. */
export const isErrorText = (text: string): boolean => /^\s*(err|[45]\d\d(\s|$))/i.test(text);

const MAELSTROM_NO_KEY = 20;

export function isNotFoundError(error: unknown): boolean {
  const first: unknown = Array.isArray(error) ? error[0] : error;
  return (
    first === MAELSTROM_NO_KEY || (typeof first === 'string' && parseStatusWord(first) === 'absent')
  );
}

/**
 * Matches timeouts that happen before the request is sent, while a driver connects or selects a
 * server. `<monitor>` appears in MongoDB's server selection errors.
 */
const BEFORE_SENDING = /connect['\s_-]{0,2}time|server[\s_-]?selection|<monitor>/i;

/**
 * Returns true if an error means that the operation may still have taken effect: it mentions an
 * unknown outcome, or a timeout after the request may have been sent. The error can have any shape.
 */
export function isIndefiniteError(error: unknown): boolean {
  const text = JSON.stringify(error) ?? '';
  return /time[d\s_-]{0,2}out|deadline|indeterminate/i.test(text) && !BEFORE_SENDING.test(text);
}
