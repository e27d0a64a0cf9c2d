import { SECOND } from '../../model.ts';
import { isSerialLevel } from '../../validation/level.ts';
import type { Safeguard } from '../safeguard.ts';
import { HEDGE_DELAY_MICROS } from './config.ts';
import type { DynamoScenarioSettings } from './settings-schema.ts';

const whose = 'Cassandra';

const isOne = (level: string | number): boolean => [1, 'ONE', 'LOCAL_ONE'].includes(level);

/** The Dynamo safety mechanisms that the user can switch off, to see what each of them prevents. */
export const DYNAMO_SAFEGUARDS = [
  {
    id: 'raisedTimestamps',
    isOn: ({ rawTimestamps, timestampSource }, { write }) =>
      isSerialLevel(write) ? null : rawTimestamps !== true && timestampSource !== 'client',
    on: ({ rawTimestamps, timestampSource }) => ({
      ...(rawTimestamps && { 'dynamo.rawTimestamps': false }),
      ...(timestampSource === 'client' && { 'dynamo.timestampSource': 'coordinator' }),
    }),
    off: () => ({ 'dynamo.rawTimestamps': true }),
    upstream: { whose, lacks: 'clock' },
  },
  {
    id: 'readRepair',
    isOn: ({ readFanout }, { read, readRepair }) => {
      const asksOne = isOne(read) && readFanout !== 'all';
      return asksOne || isSerialLevel(read) ? null : readRepair !== 'off';
    },
    on: () => ({ readRepair: 'blocking' }),
    off: () => ({ readRepair: 'off' }),
    hiddenBy: ['hintedHandoff', 'antiEntropy'],
    upstream: { whose },
  },
  {
    id: 'hintedHandoff',
    isOn: ({ hintedHandoff = true }) => hintedHandoff,
    on: () => ({ 'dynamo.hintedHandoff': true }),
    off: () => ({ 'dynamo.hintedHandoff': false }),
    hiddenBy: ['antiEntropy'],
    upstream: { whose },
  },
  {
    id: 'antiEntropy',
    isOn: ({ antiEntropyInterval }) => antiEntropyInterval !== 0,
    on: () => ({ 'dynamo.antiEntropyInterval': 2 * SECOND }),
    off: () => ({ 'dynamo.antiEntropyInterval': 0 }),
    hiddenBy: ['hintedHandoff'],
    upstream: { whose, lacks: 'trees' },
  },
  {
    id: 'syncBeforeAck',
    isOn: ({ commitLog }) => commitLog !== 'periodic',
    on: () => ({ 'dynamo.commitLog': 'batch' }),
    off: () => ({ 'dynamo.commitLog': 'periodic' }),
    upstream: { whose, lacks: 'log' },
  },
  {
    id: 'hedgedRequests',
    // Hedging is off by default, so an absent `hedgeAfter` does not mean that the user switched it
    // off. Return null (not applicable) in that case, instead of false.
    isOn: ({ hedgeAfter }, { read, write }) =>
      hedgeAfter === undefined ||
      [read, write].every((level) => isOne(level) || isSerialLevel(level))
        ? null
        : hedgeAfter > 0,
    on: () => ({ 'dynamo.hedgeAfter': HEDGE_DELAY_MICROS }),
    off: () => ({ 'dynamo.hedgeAfter': 0 }),
    upstream: { whose, lacks: 'speculation' },
  },
] as const satisfies readonly Safeguard<DynamoScenarioSettings>[];
