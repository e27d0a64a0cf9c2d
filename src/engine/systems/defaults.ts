/** Fills in the fields that a system's file may leave out, apart from those of its scenario. */
import type { Measure, Readings } from '../reading/types.ts';
import { fillEach, filled } from '../validation/defaults.ts';
import { isFields } from '../validation/spelling.ts';
import type { UnknownFields } from '../validation/spelling.ts';

type Unit = Readings[string]['unit'];

/** The default unit of each measure that is not a count. */
const UNITS: readonly (readonly [Unit, readonly Measure[]])[] = [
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
 * Returns the default unit of a metric. Returns undefined for a product or a ratio, whose unit only
 * the author knows.
 */
function unitOf({ measure, op, of }: UnknownFields): Unit | undefined {
  if (op === undefined)
    return (
      UNITS.find(([, measures]) => measures.some((candidate) => candidate === measure))?.[0] ??
      'count'
    );
  const first: unknown = Array.isArray(of) && of.find(isFields);
  return op !== 'times' && op !== 'ratio' && isFields(first) ? unitOf(first) : undefined;
}

export const withSystemDefaults = (system: UnknownFields): UnknownFields =>
  filled(
    system,
    {},
    {
      scenario: isFields(system['scenario'])
        ? filled(system['scenario'], { version: system['version'] })
        : undefined,
      readings: fillEach(system['readings'], (reading) =>
        filled(reading, { unit: unitOf(reading) }),
      ),
      demos: fillEach(system['demos'], (demo) => filled(demo, { from: '2 s' })),
    },
  );
