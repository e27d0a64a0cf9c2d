import { ms } from '../../../../engine/scenario/common.ts';
import type { SystemRecord } from '../../../../engine/systems/system.ts';
import { EXPECTED_RESULTS, READINGS } from './claims.ts';
import { PAGE_CONTROLS, SCOREBOARD_READINGS } from './controls.ts';
import { whatifScenario } from './scenario.ts';
import { STORY, DEMO_READINGS, WAITING_TIMES_VIEW } from './story.ts';

const AP = { path: 'services.main.mode', value: 'ap' };
const NO_PARTITION = whatifScenario.timeline.map(({ id }) => ({
  path: `timeline.${id!}.off`,
  value: true,
}));

/**
 * Returns a setting that makes `host` the first leader, by starting it with an expired election
 * timer.
 */
const leader = (host: string) => ({
  path: `services.main.raft.start.${host}.elapsed`,
  value: ms(800),
});

export const WHATIF_SYSTEM: SystemRecord = {
  scenario: whatifScenario,
  topic: 'partitions',
  mechanism: WAITING_TIMES_VIEW,
  variants: {
    cp: {},
    ap: { settings: [AP] },
    // CP latency depends on where the leader is, so pin it to a city instead of leaving it to chance.
    'whole-mumbai': { settings: [...NO_PARTITION, leader('mumbai-1')] },
    'whole-delhi': { settings: [...NO_PARTITION, leader('delhi-1')] },
    'whole-bengaluru': { settings: [...NO_PARTITION, leader('bengaluru-1')] },
    'whole-ap': { settings: [...NO_PARTITION, AP] },
    'storm-mumbai': { settings: [leader('mumbai-1')] },
  },
  readings: { ...READINGS, ...SCOREBOARD_READINGS, ...DEMO_READINGS },
  claims: EXPECTED_RESULTS,
  ...PAGE_CONTROLS,
  ...STORY,
};
