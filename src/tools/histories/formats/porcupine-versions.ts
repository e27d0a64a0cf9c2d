/**
 * Translates histories of the versioned key-value store in MIT 6.5840's labs into strict
 * compare-and-set operations on `[value, version]` pairs. In that store, a put must name the key's
 * current version, which is 0 for a new key.
 */
import { isRead } from './porcupine-fields.ts';
import type { PorcupineResponse, PorcupineRequest } from './porcupine-fields.ts';
import { HistoryFileError } from './problem.ts';

export interface RequestAndResponse {
  readonly request: PorcupineRequest;
  readonly answer: PorcupineResponse;
  readonly line: number;
}

export interface TranslatedOperation {
  readonly f: string;
  readonly invokedValue: unknown;
  /** `info` means the outcome is unknown. */
  readonly type: 'ok' | 'fail' | 'info';
  readonly returnedValue: unknown;
}

const nameOf = (...parts: readonly unknown[]): string => JSON.stringify(parts);

/** Translates versioned gets and puts to compare-and-set operations. `exchanges` must be in call order. */
export function translateToCompareAndSet(
  exchanges: readonly RequestAndResponse[],
): readonly TranslatedOperation[] {
  const puts = exchanges.filter(({ request }) => !isRead(request));
  const gets = exchanges.filter(({ request, answer }) => isRead(request) && answer.status === 'ok');
  const made = (status: PorcupineResponse['status']) =>
    puts
      .filter(({ answer }) => answer.status === status)
      .map(({ request: { key, value, version = 0 } }) => [key, version + 1, value ?? ''] as const);
  const seen = gets.map(({ request, answer }) => [request.key, answer.version, answer.value ?? '']);
  // The value that each version of each key holds. It is taken from an acknowledged put if there is
  // one. Failing that, it is taken from a read, and then from the first put with an unknown
  // outcome.
  const values = new Map<string, unknown>();
  for (const [key, version, value] of [...made('ok'), ...seen, ...made('unknown')]) {
    if (!values.has(nameOf(key, version))) values.set(nameOf(key, version), value);
  }
  const wasSeen = new Set(seen.map((parts) => nameOf(...parts)));
  const stateAt = (key: unknown, version: number): unknown =>
    version === 0 ? null : [values.get(nameOf(key, version)) ?? null, version];

  return exchanges.map((exchange): TranslatedOperation => {
    const { request, answer, line } = exchange;
    if (isRead(request)) return readOf(exchange);
    const { f, key, version = 0 } = request;
    if (f === 'append') {
      const parameters = { f, model: 'cas-strict', known: 'get, put' };
      throw new HistoryFileError('unknown-operation', line, parameters);
    }
    const value = request.value ?? '';
    const next = [value, version + 1];
    const pair = [stateAt(key, version), next];
    const cas = { f: 'cas', invokedValue: pair, returnedValue: pair };
    // The checker takes a failed `cas` to mean that the expected version did not match. So a put
    // that failed for any other reason is recorded as `nothing`, a failed `write`.
    const nothing = { f: 'write', invokedValue: next, returnedValue: next, type: 'fail' } as const;
    switch (answer.status) {
      case 'ok':
        return { ...cas, type: 'ok' };
      case 'mismatch':
        return { ...cas, type: 'fail' };
      case 'absent':
        if (version === 0) throw new HistoryFileError('unsuited-status', line);
        return { f: 'read', invokedValue: null, type: 'ok', returnedValue: null };
      case 'fail':
        return nothing;
      case 'unknown':
      default: {
        const isChosen = nameOf(stateAt(key, version + 1)) === nameOf(next);
        const matters = isChosen || wasSeen.has(nameOf(key, version + 1, value));
        return matters ? { ...cas, type: 'info' } : nothing;
      }
    }
  });
}

function readOf({
  answer: { status, value, version },
  line,
}: RequestAndResponse): TranslatedOperation {
  const read = { f: 'read', invokedValue: null, returnedValue: null };
  if (status === 'mismatch') throw new HistoryFileError('unsuited-status', line);
  if (status === 'unknown' || status === 'fail') return { ...read, type: 'fail' };
  if (status === 'absent' || (!version && (value ?? '') === '')) return { ...read, type: 'ok' };
  if (version === undefined)
    throw new HistoryFileError('missing', line, { field: 'Output.Version' });
  return { ...read, type: 'ok', returnedValue: [value ?? '', version] };
}
