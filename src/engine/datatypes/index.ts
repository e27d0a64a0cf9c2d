import { accountKind } from './account/record.ts';
import { noticeBoardKind } from './board/record.ts';
import { clearingKind } from './clearing/record.ts';
import { counterKind } from './counter/record.ts';
import { transferableSharesKind, fixedSharesKind } from './counter/shares.ts';
import {
  customFlowKind,
  orderOutboxKind,
  upiPaymentsKind,
  sagaKind,
  cardTerminalKind,
  twoPhaseCommitKind,
} from './flow/record.ts';
import { createLedgerKind } from './ledger/record.ts';
import { setKind } from './set/record.ts';
import { textKind } from './text/record.ts';
import { walletKind } from './wallet/record.ts';

/** The data types that a key can have, by the name that scenarios use. */
export const DATA_KINDS = {
  wallet: walletKind,
  counter: counterKind,
  set: setKind,
  text: textKind,
  shares: fixedSharesKind,
  board: noticeBoardKind,
  account: accountKind,
  payments: upiPaymentsKind,
  saga: sagaKind,
  'two-phase': twoPhaseCommitKind,
  ledger: createLedgerKind(transferableSharesKind),
  terminal: cardTerminalKind,
  orders: orderOutboxKind,
  clearing: clearingKind,
  flow: customFlowKind,
};
export type DataKindName = keyof typeof DATA_KINDS;
