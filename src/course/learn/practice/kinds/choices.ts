/**
 * Generates practice questions in which the learner chooses a setting. Each option has its own
 * simulated run, and the right option is the one whose run meets the stated requirement.
 */
import type { ReadingCondition } from '../../../../engine/internal.ts';
import type { QuestionGenerator } from '../question.ts';
import {
  HOSTS,
  MAJORITY_SIZE,
  PRACTICE_CLIENTS,
  randomLayout,
  areClientsSeparated,
  sideSizeOf,
} from '../scene.ts';
import type { PracticeScene } from '../scene.ts';
import {
  AP_SETTING,
  CP_SETTING,
  QUORUM_SETTINGS,
  paymentConfirmed,
  randomWalletSetup,
  paymentBy,
  readBy,
} from './parts.ts';

/**
 * Generates a question that asks the learner to choose the quorum sizes R and W. During a
 * partition, the sizes must let a payment succeed and allow no stale read.
 */
export const generateChooseQuorumsQuestion: QuestionGenerator = (random) => {
  const { first: payer, second: reader, initial, firstAmount } = randomWalletSetup(random);
  const layout = randomLayout(
    random,
    (candidate) => areClientsSeparated(candidate) && sideSizeOf(candidate, payer) >= MAJORITY_SIZE,
  );
  const size = sideSizeOf(layout, payer);
  const rest = sideSizeOf(layout, reader);
  const acts = [paymentBy(payer, firstAmount), readBy(reader)];
  const payable = QUORUM_SETTINGS.filter((quorum) => Math.max(quorum.read, quorum.write) <= size);
  // Offer three settings: a safe one, one that allows a stale read, and one that refuses the
  // payment. The safe one must also have R + W > N, so that the learner can find it by that rule.
  const settings = [
    payable.filter((quorum) => quorum.read > rest && quorum.read + quorum.write > HOSTS.length),
    payable.filter((quorum) => quorum.read <= rest),
    QUORUM_SETTINGS.filter((quorum) => !payable.includes(quorum)),
  ].map((group) => random.oneOf(group));
  return {
    chooses: 'quorums',
    lesson: 'quorum',
    options: settings.map((setting) => ({
      id: `${setting.read}/${setting.write}`,
      label: ({ text }) => text.survive.option(setting),
      scene: { setting, layout, initial, acts },
      if: [paymentConfirmed(payer), ['stale', 'is', 0]],
    })),
    story: ({ text, nameOf }) =>
      text.survive.story({ payer: nameOf(payer), reader: nameOf(reader) }),
    prompt: ({ text }) => text.survive.prompt,
    whyRight: ({ text, nameOf }) =>
      text.survive.whyRight({ payer: nameOf(payer), reader: nameOf(reader) }),
    why: ({ text, nameOf }, readings, scene) => {
      const { read, write } = settings.find((setting) => setting === scene.setting)!;
      const outcome = readings['stale'] ? 'stale' : 'safe';
      return [
        text.survive[readings[`${payer}.outcome`] === 'ok' ? outcome : 'refused']({
          payer: nameOf(payer),
          reader: nameOf(reader),
          need: Math.max(read, write),
          read,
          write,
          size,
          rest,
        }),
      ];
    },
  };
};

const NOT_OVERSOLD: ReadingCondition[] = [['oversold', 'is', 0]];
const ALL_SERVED = PRACTICE_CLIENTS.map(paymentConfirmed);

interface Product extends Omit<PracticeScene, 'setting' | 'layout'> {
  readonly id: 'wallet' | 'seats' | 'feed' | 'metro';
  readonly goal: readonly ReadingCondition[];
}

const PRODUCTS: readonly Product[] = [
  {
    id: 'wallet',
    goal: NOT_OVERSOLD,
    initial: 500,
    acts: [paymentBy('asha', 400), paymentBy('ravi', 300)],
  },
  {
    id: 'seats',
    goal: NOT_OVERSOLD,
    initial: 1,
    data: { kind: 'counter', unit: 'seats', join: 'merge' },
    acts: PRACTICE_CLIENTS.map((by) => paymentBy(by, 1)),
  },
  {
    id: 'feed',
    goal: ALL_SERVED,
    initial: 40,
    data: { kind: 'counter', unit: 'likes', join: 'merge' },
    acts: PRACTICE_CLIENTS.map((by) => ({ kind: 'add', by, amount: 1 })),
  },
  {
    id: 'metro',
    goal: ALL_SERVED,
    initial: 200,
    acts: [paymentBy('asha', 20), paymentBy('ravi', 30)],
  },
];

/**
 * The follow-up question for a learner who chose the wrong consistency mode for a product, given as
 * [kind of question, mode]. The right mode has just been revealed, so the follow-up asks how that
 * mode behaves instead of asking for it again.
 */
const SECOND_TRIES = {
  wallet: ['repair', 'cp'],
  seats: ['majority', 'cp'],
  feed: ['merge', 'ap'],
  metro: ['repair', 'ap'],
} as const;

/** Generates a question on whether CP or AP suits a product, such as a wallet or a seat booking. */
export const generateChooseModeQuestion: QuestionGenerator = (random) => {
  const { id, goal, ...rest } = random.oneOf(PRODUCTS);
  const layout = randomLayout(random, areClientsSeparated);
  return {
    chooses: 'mode',
    lesson: { wallet: 'always', seats: 'refuse', feed: 'likes', metro: 'always' }[id],
    secondTry: SECOND_TRIES[id],
    options: [CP_SETTING, AP_SETTING].map((setting) => ({
      id: setting.mode,
      label: () => setting.mode.toUpperCase(),
      gloss: ({ text }) => text.modes[setting.mode],
      // For the metro product, heal the partition (`repairs`) in the AP run. That run must show a
      // lost fare, and a fare is lost only when the two sides merge.
      scene: { ...rest, setting, layout, repairs: id === 'metro' && setting === AP_SETTING },
      if: goal,
    })),
    story: ({ text }) => text.product[id].story,
    prompt: ({ text }) => text.product.prompt,
    whyRight: ({ text }) => text.product[id].whyRight,
    measures: ['asha.outcome', 'asha.confirmed', 'ravi.confirmed', 'bkc.value'],
    why: ({ text, nameOf }, readings, { setting }) => [
      setting === CP_SETTING
        ? text.product[id].cp({ who: nameOf(readings['asha.outcome'] === 'ok' ? 'ravi' : 'asha') })
        : text.product[id].ap({
            initial: rest.initial,
            spent: Number(readings['asha.confirmed']) + Number(readings['ravi.confirmed']),
            left: Number(readings['bkc.value']),
          }),
    ],
  };
};
