import { CLEARING_INTERVAL, OFFLINE_SALE_LIMIT_RUPEES } from '../../engine/internal.ts';
import type { KeySettings, Scenario } from '../../engine/internal.ts';
import { duration, rupees } from '../text/format.ts';

/** Replaces `$limit` in `sentence` with the card terminals' offline limit, and `$batch` with the clearing interval. */
export function fillInSettings(sentence: string | undefined, { services }: Scenario) {
  const first = (kind: KeySettings['kind']) =>
    Object.values(services)
      .flatMap(({ keys = {} }) => Object.values(keys))
      .find((keys) => keys.kind === kind);
  return sentence
    ?.replaceAll('$limit', rupees(Number(first('terminal')?.limit ?? OFFLINE_SALE_LIMIT_RUPEES)))
    .replaceAll(
      '$batch',
      duration(first('clearing')?.every ?? CLEARING_INTERVAL).replace('.0', ''),
    );
}
