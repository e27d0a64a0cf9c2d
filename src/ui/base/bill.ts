/** What the parts that show a bill take from the page. */
import type { BillSeen, Way } from '../../engine/index.ts';
import { lookedAt } from '../../store/run/looked.ts';
import { walletRuleOf, wayOf } from '../../store/run/wallet-rules.ts';
import { loadBill } from '../../words/load-bill.ts';
import type { BillMessages } from '../../words/load-bill.ts';
import { useApp } from './context.ts';
import { useLate } from './late.ts';

/** Null until its sentences are here. */
export const useBillWords = (): BillMessages | null => useLate(loadBill);

/** Of the way to pay that is looked at; null until the run has told it. */
export const useBill = (): BillSeen | null => useApp(({ slice }) => slice.meters.bill ?? null);

export const useOverwrites = (): boolean =>
  useApp(({ scenario }) => walletRuleOf(lookedAt(scenario)) === 'later-wins');

export const useWay = (): Way => useApp(({ scenario }) => wayOf(lookedAt(scenario)));
