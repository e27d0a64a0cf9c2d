import { KINDS } from '../datatypes/index.ts';
import { kindsAmong } from './kinds.ts';

/** Looks up the data types of a service's keys. Separate from kinds.ts, so that data types can be lazy-loaded. */
export const kindsOf = kindsAmong(KINDS);
