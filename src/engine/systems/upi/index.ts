import { ms } from '../../scenario/common.ts';
import { blockOf } from '../../scenario/one-way.ts';
import type { Intervention, Scenario } from '../../scenario/types.ts';
import type { System, Variant } from '../system.ts';
import { CLAIMS, EVENING_CLAIMS, PAID_AT } from './claims.ts';
import { ANSWERS_LOST, BANK_LINE, CUT, upi, upiEvening } from './scenario.ts';
import { EVENING_TRIES, TRIES, pays, told } from './shown.ts';

const under = (scenario: Scenario, strategy?: string): Variant => ({
  scenario,
  settings: strategy === undefined ? [] : [{ path: 'strategy', value: strategy }],
  interventions: [],
});

const paying = (scenario: Scenario, ...more: Intervention[]): Scenario => ({
  ...scenario,
  timeline: [{ ...pays('meera', 'divya'), at: PAID_AT }, ...more],
});

const ALONE = 'switch-mumbai';
const { switch: replicated } = upi.services;

/** The switch on one machine, with a journal. */
const alone: Scenario = {
  ...upi,
  services: {
    ...upi.services,
    switch: { ...replicated!, hosts: [ALONE], raft: { ...replicated!.raft, checkQuorum: false } },
  },
  clients: upi.clients.map((client) => ({ ...client, host: ALONE })),
};

export const UPI: System = {
  scenario: upi,
  unmeasured: true,
  runs: {
    cut: under({
      ...upi,
      timeline: [{ kind: 'cut', at: PAID_AT - 1, fibres: BANK_LINE }, ...paying(upi).timeline],
    }),
    'two-phase': under(paying(upi), 'two-phase'),
    'two-phase-alone': under(paying(alone), 'two-phase'),
    'alone-gone': under(paying(alone, { kind: 'crash', at: PAID_AT + ms(20), host: ALONE })),
  },
  claims: CLAIMS,
  picture: 'cut',
  tries: TRIES,
  told,
};

const whole: Scenario = { ...upiEvening, timeline: [] };
const { pairs } = blockOf(upi, ANSWERS_LOST);
const answersLost: Scenario = {
  ...upiEvening,
  timeline: [
    { kind: 'block', at: CUT.from, pairs },
    { kind: 'unblock', at: CUT.to, pairs },
  ],
};

export const UPI_EVENING: System = {
  scenario: upiEvening,
  unmeasured: true,
  runs: {
    whole: under(whole),
    cut: under(upiEvening),
    ...Object.fromEntries(
      ['growing', 'storm', 'storm-breaker', 'breaker', 'two-phase'].map((name) => [
        name,
        under(upiEvening, name),
      ]),
    ),
    'answers-lost': under(answersLost),
    'answers-lost-saga': under(answersLost, 'saga'),
    'answers-lost-two-phase': under(answersLost, 'two-phase'),
    hasty: under(answersLost, 'hasty'),
    'slow-bank': under(whole, 'slow-bank'),
    'slow-bank-limit': under(whole, 'slow-bank-limit'),
  },
  claims: EVENING_CLAIMS,
  picture: 'cut',
  tries: EVENING_TRIES,
  told,
};
