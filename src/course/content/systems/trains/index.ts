import { ms } from '../../../../engine/scenario/common.ts';
import type { Intervention } from '../../../../engine/scenario/types.ts';
import type { SystemRecord } from '../../../../engine/systems/system.ts';
import { EXPECTED_RESULTS, READINGS } from './claims.ts';
import { PAGE_CONTROLS, SCOREBOARD_READINGS } from './controls.ts';
import { CONTROL_ROOM_FIBRE_ID, announcerClient, trainsScenario } from './scenario.ts';
import { STORY, DEMO_READINGS, DEMO_VARIANTS } from './story.ts';

const announce = (at: number, client: string, platform: number): Intervention => ({
  kind: 'invoke',
  at: ms(at),
  client,
  request: { kind: 'change', key: 'platform', change: { kind: 'set', amount: platform } },
});

export const TRAINS_SYSTEM: SystemRecord = {
  scenario: trainsScenario,
  topic: 'partitions',
  mechanism: { view: 'values' },
  variants: {
    whole: { timeline: [] },
    // Clients on both sides of the partition write the train's platform number.
    cut: {
      timeline: [
        ...trainsScenario.timeline,
        announce(28_000, announcerClient.id, 4),
        announce(32_000, 'station-master', 6),
      ],
    },
    control: {
      timeline: trainsScenario.timeline.map((intervention) => ({
        ...intervention,
        fibres: [CONTROL_ROOM_FIBRE_ID],
      })),
    },
    ...DEMO_VARIANTS,
  },
  readings: { ...READINGS, ...DEMO_READINGS, ...SCOREBOARD_READINGS },
  ...PAGE_CONTROLS,
  claims: EXPECTED_RESULTS,
  freePlay: true,
  ...STORY,
};
