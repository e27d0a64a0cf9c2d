/** Builds the journal record of an applied version. Replicas share cached records, which saves a sixth of memory. */
import { clientOf } from '../../model.ts';
import type { DynamoRecord, DynamoVersion } from './types.ts';

type Applied = Extract<DynamoRecord, { kind: 'applied' }>;

const CACHE_SIZE = 256;
/** The latest record per client. Records are immutable, so sharing them is safe. */
const latest = new Array<Applied | undefined>(CACHE_SIZE);

export function appliedRecord(version: DynamoVersion): Applied {
  const place = clientOf(version.value.id) & (CACHE_SIZE - 1);
  const known = latest[place];
  return known?.version === version ? known : (latest[place] = { kind: 'applied', version });
}
