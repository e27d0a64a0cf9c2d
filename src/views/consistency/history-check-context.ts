import { createContext, use } from 'react';
import type { HistoryCheck } from '../../app/jobs/history-check.ts';
import type { JudgeMessages } from '../../i18n/consistency/en.ts';
import type { RecordMessages } from '../../i18n/history-io/en.ts';

export interface HistoryCheckContextValue {
  readonly historyCheck: HistoryCheck;
  readonly text: JudgeMessages;
  /** UI text for file errors and for explanations of violations. */
  readonly historyText: RecordMessages;
}

export const HistoryCheckContext = createContext<HistoryCheckContextValue | null>(null);

export function useHistoryCheck(): HistoryCheckContextValue {
  const context = use(HistoryCheckContext);
  if (!context) throw new Error('no judge here');
  return context;
}
