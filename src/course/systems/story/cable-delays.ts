import { delayRangeOf, mainDemos } from '../../../engine/internal.ts';
import type { Scenario, SystemRecord } from '../../../engine/internal.ts';
import type { StoryMessages } from './text/en.ts';

/**
 * The one-way delay from which a cable is labelled as slow. It is several times the delay across
 * India, so the cable's length on the map cannot explain it.
 */
const SLOW_MS = 100;

/**
 * Returns map labels with the one-way delay of each cable that is slow, or whose delay differs
 * between the system's main demos. Returns undefined if there is no such cable.
 */
export function cableDelayLabels(
  text: StoryMessages,
  system: SystemRecord,
  fibres: Scenario['fibres'],
) {
  const settings = mainDemos(system).flatMap(
    ({ strategy = '' }) => system.scenario.strategies?.[strategy] ?? [],
  );
  const tags = fibres.flatMap(({ id, latency }) => {
    const { least, most } = delayRangeOf(latency);
    const bounds = new Set([least, most ?? least].map((micros) => Math.round(micros / 1000)));
    const delay = `${[...bounds].join('–')}${most === null ? '+' : ''} ms`;
    const isSlow = least >= 1000 * SLOW_MS;
    const isVaried = settings.some(({ path }) => path.startsWith(`fibres.${id}.latency`));
    return isSlow || isVaried
      ? [[id, { isSlow, tag: isSlow ? text.slow({ delay }) : delay }] as const]
      : [];
  });
  return tags.length > 0 ? Object.fromEntries(tags) : undefined;
}
