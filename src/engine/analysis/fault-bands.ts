/** Lists the faults of a run for the time line, which marks each fault with a band. */
import { MIN_LABELLED_FAULT_MICROS } from '../measure/outcomes/types.ts';
import type { OutcomeWindow, Outcomes } from '../measure/outcomes/types.ts';
import type { HostSide } from '../scenario/sides.ts';
import type { OutcomeCounter, OutcomeScope } from './outcomes.ts';

/** The time span of a fault, with the availability and anomalies measured during it. */
export interface FaultBand {
  readonly window: OutcomeWindow;
  /**
   * The request counts for this time span. The counts are recomputed at every update, so to save
   * work only the latest `MAX_BANDS_WITH_TOTALS` faults have them.
   */
  readonly totals?: Pick<Outcomes<HostSide>, 'availability' | 'sides' | 'anomalies' | 'down'>;
}

/** The maximum number of bands. With more, the user could not tell them apart on the time line. */
const MAX_BANDS = 40;
const MAX_BANDS_WITH_TOTALS = 8;

/**
 * Returns a band for each of the run's latest faults, oldest first. Faults that lasted less than
 * `MIN_LABELLED_FAULT_MICROS` are skipped.
 */
export function faultBandsOf(counter: OutcomeCounter, scope: OutcomeScope): FaultBand[] {
  const { now } = counter.judge.source;
  const bands: FaultBand[] = [];
  for (let end = now + 1; bands.length < MAX_BANDS;) {
    const found = counter.faultWindow(scope, end - 1);
    if (!found) break;
    const window = { ...found, until: found.until ?? (end > now ? null : end) };
    end = window.since;
    if ((window.until ?? Infinity) - window.since < MIN_LABELLED_FAULT_MICROS) continue;
    if (bands.length < MAX_BANDS_WITH_TOTALS) {
      const { availability, sides, anomalies, down } = counter.count(window);
      bands.unshift({ window, totals: { availability, sides, anomalies, down } });
    } else bands.unshift({ window });
  }
  return bands;
}
