import { delayRangeOf, mainDemos } from '../../../engine/internal.ts';
import type { Scenario, SystemRecord } from '../../../engine/internal.ts';
import type { StoryMessages } from './text/en.ts';

/**
 * A cable is labelled as slow if its one-way delay is at least this long. This is several times the
 * delay across India, so a user could not guess it from the cable's length on the map.
 */
const SLOW_MS = 100;

/**
 * Returns map labels that show cables' one-way delays. A cable gets a label if it is slow, or if
 * its delay differs between the system's main demos. Returns undefined if no cable gets a label.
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
