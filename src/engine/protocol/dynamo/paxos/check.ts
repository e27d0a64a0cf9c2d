/** Rejects service settings under which Paxos could not order a key's writes. */
import { fieldConflictFailure } from '../../../validation/checks.ts';
import type { ValidationFailure } from '../../../validation/checks.ts';
import { isSerialLevel } from '../../../validation/level.ts';
import type { ProtocolSetup } from '../../record.ts';
import type { DynamoScenarioSettings } from '../settings-schema.ts';

export function validatePaxosSettings(
  setup: ProtocolSetup,
  path: string,
): ValidationFailure | null {
  const { read, write, quorum, initial, kindOf } = setup;
  if (!isSerialLevel(read) && !isSerialLevel(write)) return null;
  const [level, other] = isSerialLevel(write) ? ['write', 'read'] : ['read', 'write'];
  const field = `${path}.${level}`;
  // If reads use a serial level, writes must use the same level, because a non-serial write would
  // bypass Paxos. The reverse (serial writes with non-serial reads) is allowed, because a
  // non-serial read sees only committed versions.
  if (isSerialLevel(read) && read !== write)
    return fieldConflictFailure(field, 'serial-mixed', `${path}.${other}`);
  if (quorum === 'sloppy') return fieldConflictFailure(field, 'serial-sloppy', `${path}.quorum`);
  if (Object.keys(initial).some((key) => kindOf(key).join))
    return fieldConflictFailure(field, 'serial-merging', `${path}.keys`);
  const { reportsStaleness, maxAge } = setup.settings as DynamoScenarioSettings;
  if (reportsStaleness === true)
    return fieldConflictFailure(field, 'serial-age', `${path}.dynamo.reportsStaleness`);
  if (maxAge === undefined) return null;
  return fieldConflictFailure(field, 'serial-age', `${path}.dynamo.maxAge`);
}
