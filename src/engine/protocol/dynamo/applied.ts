/**
 * The journal's record of a version. Every replica writes the same one within moments and keeps it for the
 * whole run, so the latest are handed out again: that is a sixth of all that a long run holds on to.
 */
import { clientOf } from '../../model.ts';
import type { DynamoRecord, Version } from './types.ts';

type Applied = Extract<DynamoRecord, { kind: 'applied' }>;

const KEPT = 256;
/** By client. Records never change, so nobody can tell a shared one from a new one. */
const latest = new Array<Applied | undefined>(KEPT);

export function applied(version: Version): Applied {
  const place = clientOf(version.value.id) & (KEPT - 1);
  const known = latest[place];
  return known?.version === version ? known : (latest[place] = { kind: 'applied', version });
}
