/** Fills in the fields that a system's file may leave out, apart from those of its scenario. */
import type { MeasureName, Readings } from '../reading/types.ts';
import { fillEachItem, withMissingFields } from '../validation/defaults.ts';
import { isRecordObject } from '../validation/spelling.ts';
import type { UnknownFields } from '../validation/spelling.ts';

type Unit = Readings[string]['unit'];

/** The default unit of each measure that is not a count. */
const UNITS: readonly (readonly [Unit, readonly MeasureName[]])[] = [
  ['share', ['availability']],
  [
    'rupees',
    [
      'amount',
      'debited',
      'discrepancyAmount',
      'covered',
      'moneyCreated',
      'moneyInTransit',
      'cancelledCreditSpent',
    ],
  ],
  [
    'ms',
    [
      'resolutionTime',
      'notificationDelay',
      'latency',
      'staleness',
      'age',
      'lastLatency',
      'longestUnchanged',
      'valueAge',
      'recoveryPoint',
      'longestOutage',
      'completionTime',
      'postingDelay',
      'splitBrainTime',
      'replicationLag',
      'partitionTime',
      'convergenceTime',
      'elapsed',
    ],
  ],
];

/**
 * Returns the default unit of a reading (a named number measured from a run). Returns undefined for
 * a product or a ratio, whose unit only the author knows.
 */
function unitOf({ measure, op, of }: UnknownFields): Unit | undefined {
  if (op === undefined)
    return (
      UNITS.find(([, measures]) => measures.some((candidate) => candidate === measure))?.[0] ??
      'count'
    );
  const first: unknown = Array.isArray(of) && of.find(isRecordObject);
  return op !== 'times' && op !== 'ratio' && isRecordObject(first) ? unitOf(first) : undefined;
}

export const withSystemDefaults = (system: UnknownFields): UnknownFields =>
  withMissingFields(
    system,
    {},
    {
      scenario: isRecordObject(system['scenario'])
        ? withMissingFields(system['scenario'], { version: system['version'] })
        : undefined,
      readings: fillEachItem(system['readings'], (reading) =>
        withMissingFields(reading, { unit: unitOf(reading) }),
      ),
      demos: fillEachItem(system['demos'], (demo) => withMissingFields(demo, { from: '2 s' })),
    },
  );
