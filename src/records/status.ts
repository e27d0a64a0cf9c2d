/** What the status of an answer says, in the words that recorders use. */

/**
 * `absent`: the key did not exist. `mismatch`: its version was another. `unknown`: it may take effect at any
 * later time, or never.
 */
export type Status = 'ok' | 'fail' | 'absent' | 'mismatch' | 'unknown';

/** MIT 6.5840 has OK, ErrNoKey, ErrVersion and ErrMaybe; Maelstrom has key-does-not-exist. */
const WORDS: readonly (readonly [Status, RegExp])[] = [
  ['ok', /^(|ok|success(ful)?|succeeded|committed|nil|null|none|noerror)$/],
  ['unknown', /timeout|timedout|deadline|^(err)?(maybe|unknown|indeterminate|info)$/],
  ['absent', /^(err)?(nokey|nosuchkey|(key)?notfound|(key)?doesnotexist)$/],
  ['mismatch', /^(err)?version(mismatch)?$/],
  ['fail', /^(fail|failed|aborted|rejected)$/],
];

/** Null: the word is not known. */
export function statusOf(text: string): Status | null {
  const word = text.toLowerCase().replace(/[\s_<>-]/g, '');
  return WORDS.find(([, words]) => words.test(word))?.[0] ?? null;
}

/** An HTTP status, as `200` or `"404 Not Found"`. 202 is left out: it only says that a request was queued. */
export function httpStatusOf(text: string, isRead: boolean): Status | null {
  const code = /^\s*(\d{3})(\s|$)/.exec(text)?.[1];
  if (code === '200' || code === '201' || code === '204') return 'ok';
  return code === '404' && isRead ? 'absent' : null;
}

/** Whether a status that is not understood is plainly an error, as `ErrBusy` and `503` are. */
export const isErrorText = (text: string): boolean => /^\s*(err|[45]\d\d(\s|$))/i.test(text);

const MAELSTROM_NO_KEY = 20;

/** Whether the `:error` of a Jepsen event says that the key did not exist. */
export function saysAbsent(error: unknown): boolean {
  const first: unknown = Array.isArray(error) ? error[0] : error;
  return first === MAELSTROM_NO_KEY || (typeof first === 'string' && statusOf(first) === 'absent');
}
