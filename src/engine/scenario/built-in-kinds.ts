import { DATA_KINDS } from '../datatypes/index.ts';
import { createKindLookupFactory } from './kinds.ts';

/**
 * Given a service, returns a function that maps each of its keys to the key's data type
 * (`DataKind`). This is separate from kinds.ts so that the data types can be lazy-loaded.
 */
export const dataKindLookupFor = createKindLookupFactory(DATA_KINDS);
