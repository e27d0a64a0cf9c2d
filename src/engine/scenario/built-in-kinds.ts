import { DATA_KINDS } from '../datatypes/index.ts';
import { createKindLookupFactory } from './kinds.ts';

/**
 * Creates a lookup of the data type of each of a service's keys. This is separate from kinds.ts so
 * that the data types can be lazy-loaded.
 */
export const dataKindLookupFor = createKindLookupFactory(DATA_KINDS);
