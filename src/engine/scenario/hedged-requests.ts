/**
 * Applies the run setting `hedgedRequests`. A hedged request is also sent to further replicas if
 * the first ones are slow to answer.
 */
import { HEDGE_DELAY_MICROS } from '../protocol/dynamo/config.ts';
import { HEDGED_REQUESTS_SETTING_PATH, usesUpstreamDefaults } from './presets.ts';
import type { Run, Scenario } from './types.ts';

/**
 * The failure detector's timeout when requests are hedged. Rerouting around a cut can delay a live
 * replica's messages by over 400 ms. A shorter timeout would mark that replica as down, and could
 * reject a request whose quorum is reachable. The long timeout costs nothing, because a hedged
 * request does not wait for a dead replica.
 */
const SUSPECT_AFTER = 500_000;

export function applyHedgedRequests(draft: Scenario, run: Run): void {
  if (run.settings.findLast(({ path }) => path === HEDGED_REQUESTS_SETTING_PATH)?.value !== true)
    return;
  // Turn hedging off if the run uses the real databases' defaults. Cassandra does not hedge like
  // this: it asks only one extra replica.
  const own = usesUpstreamDefaults(run)
    ? { hedgeAfter: 0 }
    : { hedgeAfter: HEDGE_DELAY_MICROS, suspectAfter: SUSPECT_AFTER };
  for (const service of Object.values(draft.services))
    service.dynamo = { ...own, ...service.dynamo };
}
