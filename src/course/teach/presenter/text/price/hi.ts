import { duration } from '../../../../../ui/text/format.ts';
import type { ValueNouns } from '../../../../../ui/text/datatypes/record.ts';
import type { LatencyComparison } from './en.ts';

export const latencyCostFormatter =
  ({ changeSingular }: Pick<ValueNouns, 'changeSingular'>) =>
  ({ cpLatency, apLatency, wasPartitioned }: LatencyComparison): string => {
    const today = wasPartitioned ? 'अब partition नहीं।' : 'कोई partition नहीं।';
    return `${today} फिर भी हर ${changeSingular} की latency CP में ${duration(cpLatency)} है, AP में ${duration(apLatency)}।`;
  };
