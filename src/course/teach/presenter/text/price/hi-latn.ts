import { duration } from '../../../../../ui/text/format.ts';
import type { ValueNouns } from '../../../../../ui/text/datatypes/record.ts';
import type { LatencyComparison } from './en.ts';

export const latencyCostFormatter =
  ({ changeSingular }: Pick<ValueNouns, 'changeSingular'>) =>
  ({ cpLatency, apLatency, wasPartitioned }: LatencyComparison): string => {
    const today = wasPartitioned ? 'Ab partition nahi.' : 'Koi partition nahi.';
    return `${today} Phir bhi har ${changeSingular} ki latency CP mein ${duration(cpLatency)} hai, AP mein ${duration(apLatency)}.`;
  };
