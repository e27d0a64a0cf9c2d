/** A scenario's settings for a group of keys: their data type and its options. */
import * as v from 'valibot';
import { VALUE_UNITS } from '../datatypes/board/units.ts';
import type { ValueUnit } from '../datatypes/board/units.ts';
import type { FlowTable } from '../datatypes/flow/table.ts';
import { DATA_KINDS } from '../datatypes/index.ts';
import type { DataKindName } from '../datatypes/index.ts';
import {
  integerInRange,
  keySchema,
  listSchema,
  microsInRange,
  timerSchema,
  identifierSchema,
} from '../validation/fields.ts';
import { LIMITS } from '../validation/limits.ts';
import { CALL_IDS_PER_OPERATION } from '../model.ts';
import type { Micros } from '../model.ts';

export interface KeySettings {
  kind: DataKindName;
  /**
   * How write conflicts are resolved: last write wins (default), a CRDT merge, keeping siblings, or the larger value.
   */
  join?: 'last-writer' | 'merge' | 'siblings' | 'greatest';
  /** The unit of the value. It is absent for a plain number. */
  unit?: ValueUnit;
  /**
   * The amount in rupees that may be approved without coordination.
   * - For a `ledger` that merges, the limit is per replica, and covers the payments that some other
   *   replica has not confirmed. `share` means the replica's part of the balance. If absent, there
   *   is no limit.
   * - For a card `terminal`, the limit is per sale, and defaults to 500.
   */
  limit?: number | 'share';
  /**
   * The interval between settlement batches, for keys of kind `clearing`. The default is half an
   * hour.
   */
  every?: Micros;
  /** Whether an `account` key honours idempotency keys (default: true). If not, a retry is applied a second time. */
  idempotent?: boolean;
  /** The state machine of a multi-step payment. It is required if `kind` is `flow`. */
  flow?: FlowTable;
}

const call = v.strictObject({
  act: v.picklist(['take', 'give', 'hold-to-take', 'hold-to-give', 'settle', 'undo', 'order']),
  of: v.exactOptional(identifierSchema),
  party: v.exactOptional(v.picklist(['payer', 'payee'])),
  key: v.exactOptional(keySchema),
  service: v.exactOptional(identifierSchema),
  amount: v.exactOptional(integerInRange(1, LIMITS.money)),
});

const stage = v.strictObject({
  call: v.exactOptional(listSchema(identifierSchema, CALL_IDS_PER_OPERATION, 1)),
  onOk: v.exactOptional(identifierSchema),
  onDeclined: v.exactOptional(identifierSchema),
  onOverload: v.exactOptional(identifierSchema),
  onTimeout: v.exactOptional(identifierSchema),
  delay: v.exactOptional(timerSchema),
  timeout: v.exactOptional(timerSchema),
  backoff: v.exactOptional(
    listSchema(microsInRange(LIMITS.checkPauseMin, LIMITS.timer), LIMITS.backoff, 1),
  ),
  reply: v.exactOptional(
    v.picklist(['ok', 'insufficient', 'returned', 'partition-limit', 'timed-out']),
  ),
  atRisk: v.exactOptional(v.boolean()),
});

const amount = v.exactOptional(integerInRange(0, LIMITS.money));

const flowTable = v.strictObject({
  request: v.picklist(['pay', 'pay-to']),
  // Limit the number of calls, because each call's index must fit in its idempotency key.
  calls: v.pipe(v.record(identifierSchema, call), v.maxEntries(CALL_IDS_PER_OPERATION)),
  start: identifierSchema,
  stages: v.pipe(v.record(identifierSchema, stage), v.maxEntries(LIMITS.stages)),
  limit: v.exactOptional(
    v.strictObject({ each: amount, total: amount, onExceeded: identifierSchema }),
  ),
  onCancel: v.exactOptional(identifierSchema),
  failover: v.exactOptional(v.boolean()),
});

export const keySettingsSchema = v.strictObject({
  kind: v.picklist(Object.keys(DATA_KINDS) as DataKindName[]),
  join: v.exactOptional(v.picklist(['last-writer', 'merge', 'siblings', 'greatest'])),
  unit: v.exactOptional(v.picklist(VALUE_UNITS)),
  limit: v.exactOptional(v.union([integerInRange(0, LIMITS.money), v.literal('share')])),
  every: v.exactOptional(timerSchema),
  idempotent: v.exactOptional(v.boolean()),
  flow: v.exactOptional(flowTable),
});
