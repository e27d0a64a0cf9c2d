/**
 * Decides which requests are counted in a run's story (the captioned replay that a shared link
 * offers): those during the run's only fault, or all of them.
 */
import type { ShownOutcomes } from '../../../worker/shared/metrics.ts';
import type { RunSummary } from '../../../worker/shared/summary-types.ts';

/**
 * Returns true if the story counts the requests of the whole run. It counts only those during the
 * run's single fault, unless that would omit something that the meters show: another fault, all of
 * the anomalies, or lost writes, which the consistency meter adds up over the whole run.
 */
export const countsWholeRun = (summary: RunSummary): boolean => {
  const { faultyStretches, wholeRun } = summary;
  const ofFault = countedOfFault(summary);
  return (
    faultyStretches.length > 1 ||
    ofFault.requests === 0 ||
    (ofFault.anomalies === 0 && wholeRun.anomalies > 0) ||
    (countLostWrites(ofFault) > 0 && countLostWrites(wholeRun) > countLostWrites(ofFault))
  );
};

const countedOfFault = ({ outcomes, wholeFault }: RunSummary): ShownOutcomes =>
  wholeFault ? { ...wholeFault, sides: [] } : outcomes;

/** Returns the request outcomes that the story reports. */
export function storyOutcomes(
  summary: RunSummary,
  isWholeRun = countsWholeRun(summary),
): ShownOutcomes {
  return isWholeRun ? summary.wholeRun : countedOfFault(summary);
}

/**
 * Returns the numbers of failed requests and of all requests. Unlike the availability metric, both
 * include requests to a replica that was down, because those clients were affected too.
 */
export const countFailures = ({ availability: { answered, closed }, down }: ShownOutcomes) => ({
  failed: closed + down - answered,
  total: closed + down,
});

/**
 * Returns the number of lost writes. A write that a live replica still holds is only at risk, and
 * is not counted.
 */
export const countLostWrites = ({ lostWrite, atRisk = 0 }: ShownOutcomes): number =>
  lostWrite - atRisk;

export const countOtherViolations = (all: ShownOutcomes): number =>
  all.anomalies - all.staleRead - countLostWrites(all);
