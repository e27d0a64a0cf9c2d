/**
 * Validates a transactional history that is given as sessions. Each session lists its transactions
 * in order, and each transaction lists its reads and writes.
 */
import { wrongTypeError } from './problem.ts';

type TransactionStep = readonly [f: 'w' | 'r', key: string | number, value: string | number | null];
export type SessionTransaction = readonly TransactionStep[];

export function parseSessions(
  value: unknown,
  line: number,
): readonly (readonly SessionTransaction[])[] {
  const list = (of: unknown, field: string): readonly unknown[] => {
    if (Array.isArray(of)) return of;
    throw wrongTypeError(line, field, 'list', of);
  };
  return list(value, 'sessions').map((session, s) =>
    list(session, `sessions.${s}`).map((transaction, t) => {
      const field = `sessions.${s}.${t}`;
      return list(transaction, field).map((step, at) => {
        if (isStep(step)) return step;
        throw wrongTypeError(line, `${field}.${at}`, 'step', step);
      });
    }),
  );
}

function isStep(step: unknown): step is TransactionStep {
  if (!Array.isArray(step) || step.length !== 3) return false;
  const [f, key, value] = step as unknown[];
  return (f === 'w' || f === 'r') && isName(key) && (value === null || isName(value));
}

const isName = (value: unknown): boolean => typeof value === 'string' || typeof value === 'number';
