import { account } from './account/record.ts';
import { board } from './board/record.ts';
import { clearing } from './clearing/record.ts';
import { counter } from './counter/record.ts';
import { rights, shares } from './counter/shares.ts';
import { flow, orders, payments, saga, terminal, twoPhase } from './flow/record.ts';
import { ledgerWith } from './ledger/record.ts';
import { set } from './set/record.ts';
import { textKind } from './text/record.ts';
import { wallet } from './wallet/record.ts';

/** The data types that a key can have, by the name that scenarios use. */
export const KINDS = {
  wallet,
  counter,
  set,
  text: textKind,
  shares,
  board,
  account,
  payments,
  saga,
  'two-phase': twoPhase,
  ledger: ledgerWith(rights),
  terminal,
  orders,
  clearing,
  flow,
};
export type KindName = keyof typeof KINDS;
