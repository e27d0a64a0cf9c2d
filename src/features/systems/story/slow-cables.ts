import { delayRangeOf } from '../../../engine/index.ts';
import type { Scenario } from '../../../engine/index.ts';
import type { StoryMessages } from './text/en.ts';

/** Several times the delay across India. A cable's length on the map would not suggest it. */
const SLOW_MS = 100;

/** A tag for each slow cable, with its one-way delay. Undefined if there is none. */
export function slowCablesOf(text: StoryMessages, fibres: Scenario['fibres']) {
  const tags = fibres.flatMap(({ id, latency }) => {
    const { least, most } = delayRangeOf(latency);
    const bounds = new Set([least, most ?? least].map((micros) => Math.round(micros / 1000)));
    const delay = `${[...bounds].join('–')}${most === null ? '+' : ''} ms`;
    return least >= 1000 * SLOW_MS ? [[id, text.slow({ delay })] as const] : [];
  });
  return tags.length > 0 ? Object.fromEntries(tags) : undefined;
}
