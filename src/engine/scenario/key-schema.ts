/** What a scenario says of a group of keys: their kind of data, and its options. */
import * as v from 'valibot';
import { UNITS } from '../data/board/units.ts';
import type { Unit } from '../data/board/units.ts';
import type { FlowTable } from '../data/flow/table.ts';
import { KINDS } from '../data/index.ts';
import type { KindName } from '../data/index.ts';
import { integer, key, list, micros, timer, word } from '../format/fields.ts';
import { LIMITS } from '../format/limits.ts';
import { STEPS } from '../model.ts';
import type { Micros } from '../model.ts';

export interface KeySettings {
  kind: KindName;
  /**
   * Two versions that know nothing of each other: the later write wins (default), the kind merges them,
   * both stay until somebody writes the next, or the greater number wins.
   */
  join?: 'last-writer' | 'merge' | 'siblings' | 'greatest';
  /** What its number counts; absent: a number and no more. */
  unit?: Unit;
  /**
   * Rupees that are approved without asking anybody. Of a `ledger` that merges: by each copy, until all have
   * confirmed them; `share`: its part of the balance; absent: any. Of a `terminal`: in one sale; default 500.
   */
  limit?: number | 'share';
  /** Of `clearing`: from one batch to the next; default half an hour. */
  every?: Micros;
  /** Of the kind `flow`, which needs it. */
  flow?: FlowTable;
}

const call = v.strictObject({
  act: v.picklist(['take', 'give', 'hold-to-take', 'hold-to-give', 'settle', 'undo', 'order']),
  of: v.exactOptional(word),
  party: v.exactOptional(v.picklist(['payer', 'payee'])),
  key: v.exactOptional(key),
  service: v.exactOptional(word),
  amount: v.exactOptional(integer(1, LIMITS.money)),
});

const stage = v.strictObject({
  call: v.exactOptional(list(word, STEPS, 1)),
  onOk: v.exactOptional(word),
  onDeclined: v.exactOptional(word),
  onOverload: v.exactOptional(word),
  onTimeout: v.exactOptional(word),
  timeout: v.exactOptional(timer),
  backoff: v.exactOptional(list(micros(LIMITS.checkPauseMin, LIMITS.timer), LIMITS.backoff, 1)),
  reply: v.exactOptional(v.picklist(['ok', 'insufficient', 'returned', 'partition-limit'])),
  atRisk: v.exactOptional(v.boolean()),
});

const amount = v.exactOptional(integer(0, LIMITS.money));

const flowTable = v.strictObject({
  request: v.picklist(['pay', 'pay-to']),
  // The position of a call is part of its idempotency key, which has room for so many.
  calls: v.pipe(v.record(word, call), v.maxEntries(STEPS)),
  start: word,
  stages: v.pipe(v.record(word, stage), v.maxEntries(LIMITS.stages)),
  limit: v.exactOptional(v.strictObject({ each: amount, total: amount, onExceeded: word })),
  onCancel: v.exactOptional(word),
  failover: v.exactOptional(v.boolean()),
});

export const keySettings = v.strictObject({
  kind: v.picklist(Object.keys(KINDS) as KindName[]),
  join: v.exactOptional(v.picklist(['last-writer', 'merge', 'siblings', 'greatest'])),
  unit: v.exactOptional(v.picklist(UNITS)),
  limit: v.exactOptional(v.union([integer(0, LIMITS.money), v.literal('share')])),
  every: v.exactOptional(timer),
  flow: v.exactOptional(flowTable),
});
