import { ms } from '../../scenario/common.ts';
import { blockOf } from '../../scenario/one-way.ts';
import type { System } from '../system.ts';
import { CLAIMS, EVENING_CLAIMS, EVENING_READINGS, READINGS } from './claims.ts';
import { ANSWERS_LOST, BANK_LINE, CUT, upi, upiEvening } from './scenario.ts';
import { EVENING_TRIES, TRIES, pays, told } from './shown.ts';

const PAID_AT = ms(3000);
const payment = { ...pays('meera', 'divya'), at: PAID_AT };

const ALONE = 'switch-mumbai';
/** The switch on one machine, with a journal. */
const alone = [
  { path: 'services.switch.hosts', value: [ALONE] },
  { path: 'services.switch.raft.checkQuorum', value: false },
  ...upi.clients.map(({ id }) => ({ path: `clients.${id}.host`, value: ALONE })),
];

/** The coordinator crashes once both banks have voted yes. */
const crashLeader = {
  service: 'switch',
  from: PAID_AT,
  when: { reading: 'prepared', equals: 2, every: ms(1) },
  restartAfter: ms(20_000),
};

export const UPI: System = {
  scenario: upi,
  variants: {
    cut: { timeline: [{ kind: 'cut', at: PAID_AT - 1, fibres: BANK_LINE }, payment] },
    failover: { timeline: [payment], crashLeader },
    alone: { settings: alone, timeline: [payment], crashLeader },
    'alone-gone': {
      settings: alone,
      timeline: [payment, { kind: 'crash', at: PAID_AT + ms(20), host: ALONE }],
    },
  },
  readings: READINGS,
  claims: CLAIMS,
  picture: { variant: 'cut' },
  oldTries: TRIES,
  told,
};

const { pairs } = blockOf(upi, ANSWERS_LOST);

export const UPI_EVENING: System = {
  scenario: upiEvening,
  variants: {
    whole: { timeline: [] },
    'answers-lost': {
      timeline: [
        { kind: 'block', at: CUT.from, pairs },
        { kind: 'unblock', at: CUT.to, pairs },
      ],
    },
  },
  readings: EVENING_READINGS,
  claims: EVENING_CLAIMS,
  picture: {},
  oldTries: EVENING_TRIES,
  told,
};
