import { ms } from '../../../../engine/scenario/common.ts';
import type { SystemRecord } from '../../../../engine/systems/system.ts';
import { EXPECTED_RESULTS, READINGS } from './claims.ts';
import { PAGE_CONTROLS, SCOREBOARD_READINGS } from './controls.ts';
import { BENGALURU_BANK_FIBRE_IDS, upiScenario } from './scenario.ts';
import { STORY, DEMO_READINGS, paymentBetween } from './story.ts';

const PAID_AT = ms(3000);
const payment = { ...paymentBetween('meera', 'divya'), at: PAID_AT };

const ONLY_SWITCH_HOST = 'switch-mumbai';
const alone = [
  { path: 'services.switch.hosts', value: [ONLY_SWITCH_HOST] },
  { path: 'services.switch.raft.checkQuorum', value: false },
  ...upiScenario.clients.map(({ id }) => ({ path: `clients.${id}.host`, value: ONLY_SWITCH_HOST })),
];

/** Crashes the two-phase commit coordinator as soon as both banks have voted yes. */
const crashLeader = {
  service: 'switch',
  from: PAID_AT,
  when: { reading: 'prepared', equals: 2, every: ms(1) },
  restartAfter: ms(20_000),
};

export const UPI_SYSTEM: SystemRecord = {
  scenario: upiScenario,
  topic: 'transactions',
  mechanism: { view: 'lanes' },
  variants: {
    cut: {
      timeline: [{ kind: 'cut', at: PAID_AT - 1, fibres: BENGALURU_BANK_FIBRE_IDS }, payment],
    },
    failover: { timeline: [payment], crashLeader },
    alone: { settings: alone, timeline: [payment], crashLeader },
    'alone-gone': {
      settings: alone,
      timeline: [payment, { kind: 'crash', at: PAID_AT + ms(20), host: ONLY_SWITCH_HOST }],
    },
  },
  readings: { ...READINGS, ...DEMO_READINGS, ...SCOREBOARD_READINGS },
  ...PAGE_CONTROLS,
  claims: EXPECTED_RESULTS,
  ...STORY,
};
