/** The learner chooses a setting. Every option has its own run, and the right one meets the stated requirement. */
import type { Condition } from '../../../../engine/internal.ts';
import type { Draw } from '../question.ts';
import { HOSTS, MAJORITY, PEOPLE, drawLayout, isSplit, sizeOf } from '../scene.ts';
import type { Scene } from '../scene.ts';
import { AP, CP, QUORUMS, confirmed, drawWallet, pays, reads } from './parts.ts';

export const survive: Draw = (random) => {
  const { first: payer, second: reader, initial, firstAmount } = drawWallet(random);
  const layout = drawLayout(random, (one) => isSplit(one) && sizeOf(one, payer) >= MAJORITY);
  const size = sizeOf(layout, payer);
  const rest = sizeOf(layout, reader);
  const acts = [pays(payer, firstAmount), reads(reader)];
  const payable = QUORUMS.filter((quorum) => Math.max(quorum.read, quorum.write) <= size);
  // One of each. The safe one also has R + W > N, so that the lesson's rule picks it too.
  const settings = [
    payable.filter((one) => one.read > rest && one.read + one.write > HOSTS.length),
    payable.filter((one) => one.read <= rest),
    QUORUMS.filter((quorum) => !payable.includes(quorum)),
  ].map((group) => random.oneOf(group));
  return {
    chooses: 'quorums',
    lesson: 'quorum',
    options: settings.map((setting) => ({
      id: `${setting.read}/${setting.write}`,
      label: ({ text }) => text.survive.option(setting),
      scene: { setting, layout, initial, acts },
      if: [confirmed(payer), ['stale', 'is', 0]],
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

const NOT_OVERSOLD: Condition[] = [['oversold', 'is', 0]];
const ALL_SERVED = PEOPLE.map(confirmed);

interface Product extends Omit<Scene, 'setting' | 'layout'> {
  readonly id: 'wallet' | 'seats' | 'feed' | 'metro';
  readonly goal: readonly Condition[];
}

const PRODUCTS: readonly Product[] = [
  { id: 'wallet', goal: NOT_OVERSOLD, initial: 500, acts: [pays('asha', 400), pays('ravi', 300)] },
  {
    id: 'seats',
    goal: NOT_OVERSOLD,
    initial: 1,
    data: { kind: 'counter', unit: 'seats', join: 'merge' },
    acts: PEOPLE.map((by) => pays(by, 1)),
  },
  {
    id: 'feed',
    goal: ALL_SERVED,
    initial: 40,
    data: { kind: 'counter', unit: 'likes', join: 'merge' },
    acts: PEOPLE.map((by) => ({ kind: 'add', by, amount: 1 })),
  },
  { id: 'metro', goal: ALL_SERVED, initial: 200, acts: [pays('asha', 20), pays('ravi', 30)] },
];

/** Once its answer is known, a product is no question. So the learner predicts what the right mode does. */
const SECOND_TRIES = {
  wallet: ['repair', 'cp'],
  seats: ['majority', 'cp'],
  feed: ['merge', 'ap'],
  metro: ['repair', 'ap'],
} as const;

export const product: Draw = (random) => {
  const { id, goal, ...rest } = random.oneOf(PRODUCTS);
  const layout = drawLayout(random, isSplit);
  return {
    chooses: 'mode',
    lesson: { wallet: 'always', seats: 'refuse', feed: 'likes', metro: 'always' }[id],
    secondTry: SECOND_TRIES[id],
    options: [CP, AP].map((setting) => ({
      id: setting.mode,
      label: () => setting.mode.toUpperCase(),
      gloss: ({ text }) => text.modes[setting.mode],
      // A fare is lost only when the two sides meet again.
      scene: { ...rest, setting, layout, repairs: id === 'metro' && setting === AP },
      if: goal,
    })),
    story: ({ text }) => text.product[id].story,
    prompt: ({ text }) => text.product.prompt,
    whyRight: ({ text }) => text.product[id].whyRight,
    measures: ['asha.outcome', 'asha.confirmed', 'ravi.confirmed', 'bkc.value'],
    why: ({ text, nameOf }, readings, { setting }) => [
      setting === CP
        ? text.product[id].cp({ who: nameOf(readings['asha.outcome'] === 'ok' ? 'ravi' : 'asha') })
        : text.product[id].ap({
            initial: rest.initial,
            spent: Number(readings['asha.confirmed']) + Number(readings['ravi.confirmed']),
            left: Number(readings['bkc.value']),
          }),
    ],
  };
};
