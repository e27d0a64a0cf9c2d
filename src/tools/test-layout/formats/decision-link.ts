/** Compresses the inputs of the consistency-level comparison into the `?decide` URL parameter. */
import { compress, decompress, fromBase64Url, toBase64Url } from '../../../formats/link/bytes.ts';

/** The preset dictionary for deflate. Changing any character breaks existing share links. */
const DICTIONARY =
  '{"version":1,"kind":"decision","data":"money","deadline":1000000,"sites":[{"id":"Mumbai","replicas":3,"rate":10},{"id":"Delhi","id":"Bengaluru","roundTripsMs":[[null,"estimate"]],"levels":["RAFT","SERIAL","QUORUM","LOCAL_QUORUM"],"allPairs":false,"machine":{"rate":2500,"busyPercent":50},"hours":{"off":3,"apart":2,"slow":10,"storm":5},"prices":{"margin":2,"neverReturnPercent":50,"writeAmount":500,"handlingMinutes":15,"handlingHour":300,"busyKeysPercent":0.1,"latePercent":1,"latePenalty":100,"machineMonth":25000}}';
const PREFIX = '1.';
const LENGTH_MAX = 16_000;

export const encodeDecision = (file: object): string =>
  PREFIX + toBase64Url(compress(JSON.stringify(file), DICTIONARY));

/**
 * Decodes the `?decide` URL parameter into the text of a decision file. Returns null if the value
 * is corrupt.
 */
export function decodeDecision(value: string): string | null {
  const isOurs = value.startsWith(PREFIX) && value.length <= LENGTH_MAX;
  const bytes = isOurs ? fromBase64Url(value.slice(PREFIX.length)) : null;
  const inflated = bytes && decompress(bytes, DICTIONARY, LENGTH_MAX);
  return inflated && typeof inflated === 'object' ? inflated.text : null;
}
