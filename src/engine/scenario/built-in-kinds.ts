import { KINDS } from '../datatypes/index.ts';
import { kindsAmong } from './kinds.ts';

/** A service's data type lookup. Separate from kinds.ts, which the page loads without the data types. */
export const kindsOf = kindsAmong(KINDS);
