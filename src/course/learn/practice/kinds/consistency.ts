/**
 * Generates practice questions about what a read returns, and about what two payments do to one
 * balance.
 */
import type { QuestionGenerator } from '../question.ts';
import {
  HOSTS,
  MAJORITY_SIZE,
  areClientsOnSameSide,
  randomLayout,
  areClientsSeparated,
  hasNoPartition,
  sideSizeOf,
} from '../scene.ts';
import type { PartitionLayout, PracticeConsistencySetting } from '../scene.ts';
import {
  AP_SETTING,
  CP_SETTING,
  QUORUM_SETTINGS,
  amountOption,
  paymentConfirmed,
  randomWalletSetup,
  paymentBy,
  readBy,
} from './parts.ts';
import { quorumOverlap } from '../../../../engine/internal.ts';

/**
 * Generates a question on what a read returns during a partition, after another client's payment.
 */
export const generateReadQuestion: QuestionGenerator = (random) => {
  const { first: payer, second: reader, initial, firstAmount: amount } = randomWalletSetup(random);
  const hasMajority = (candidate: PartitionLayout) =>
    sideSizeOf(candidate, reader) >= MAJORITY_SIZE;
  const cases: readonly (readonly [
    PracticeConsistencySetting,
    (layout: PartitionLayout) => boolean,
  ])[] = [
    [AP_SETTING, areClientsSeparated],
    [AP_SETTING, areClientsOnSameSide],
    [CP_SETTING, (candidate) => areClientsSeparated(candidate) && hasMajority(candidate)],
    [CP_SETTING, (candidate) => areClientsOnSameSide(candidate) && hasMajority(candidate)],
    [CP_SETTING, (candidate) => areClientsSeparated(candidate) && !hasMajority(candidate)],
    [CP_SETTING, (candidate) => !hasMajority(candidate)],
  ];
  const [setting, fits] = random.oneOf(cases);
  const layout = randomLayout(
    random,
    (candidate) => candidate.sides.length === 2 && fits(candidate),
  );
  const scene = { setting, layout, initial, acts: [paymentBy(payer, amount), readBy(reader)] };
  const seen = `${reader}.lastRead`;
  return {
    lesson: setting === AP_SETTING ? 'boards' : 'refuse',
    options: [
      ...[initial, initial - amount].map((balance) =>
        amountOption(scene, balance, [[seen, 'is', balance]]),
      ),
      {
        id: 'error',
        label: ({ text }) => text.read.error,
        mistake: ({ text, nameOf }) =>
          setting === AP_SETTING
            ? text.read.neverRefuses
            : text.read.hasMajority({ reader: nameOf(reader) }),
        scene,
        if: [[seen, 'is', null]],
      },
    ],
    story: ({ text, nameOf }) =>
      text.read.story({ payer: nameOf(payer), reader: nameOf(reader), amount }),
    prompt: ({ text, nameOf }) => text.read.prompt({ reader: nameOf(reader) }),
    measures: ['stale', `${payer}.outcome`],
    why: ({ text, nameOf }, readings) => {
      const isPaid = readings[`${payer}.outcome`] === 'ok';
      const answer = readings['stale'] ? 'stale' : isPaid ? 'fresh' : 'unpaid';
      return [
        text.read[readings[seen] === null ? 'refused' : answer]({
          payer: nameOf(payer),
          reader: nameOf(reader),
          initial,
        }),
      ];
    },
  };
};

/**
 * Generates a question on whether a read can be stale, given R and W. The simulated run is the
 * worst case: the payment reaches exactly W replicas, and the reader can reach only the other
 * replicas.
 */
export const generateOverlapQuestion: QuestionGenerator = (random) => {
  const { first: payer, second: reader, initial, firstAmount: amount } = randomWalletSetup(random);
  const overlaps = random.chance(50);
  // Keep R at most W, because the payment must succeed with only W replicas reachable. A payment
  // reads the balance too, so it also needs R replicas.
  const setting = random.oneOf(
    QUORUM_SETTINGS.filter(
      ({ read: r, write: w }) =>
        r <= w && w < HOSTS.length && quorumOverlap(r, w, HOSTS.length) > 0 === overlaps,
    ),
  );
  const layout = randomLayout(
    random,
    (candidate) => areClientsSeparated(candidate) && sideSizeOf(candidate, payer) === setting.write,
  );
  const scene = { setting, layout, initial, acts: [paymentBy(payer, amount), readBy(reader)] };
  return {
    lesson: 'quorum',
    shown: { ...scene, layout: { ...layout, cut: [], sides: [HOSTS] } },
    options: [
      {
        id: 'can',
        label: ({ text }) => text.overlap.can,
        scene,
        if: [paymentConfirmed(payer), ['stale', 'is', 1]],
      },
      {
        id: 'cannot',
        label: ({ text }) => text.overlap.cannot,
        scene,
        if: [paymentConfirmed(payer), ['stale', 'is', 0]],
      },
    ],
    story: ({ text, nameOf }) =>
      text.overlap.story({ payer: nameOf(payer), reader: nameOf(reader) }),
    prompt: ({ text, nameOf }) => text.overlap.prompt({ reader: nameOf(reader) }),
    why: ({ text, nameOf }, readings) => [
      text.overlap[readings['stale'] ? 'apart' : 'shared']({
        reader: nameOf(reader),
        sum: setting.read + setting.write,
        ...setting,
      }),
    ],
  };
};

/**
 * Generates a question on how many of two payments succeed, if the balance covers only one of them.
 */
export const generateRaceQuestion: QuestionGenerator = (random) => {
  const { first, second } = randomWalletSetup(random);
  const initial = 100 * random.between(4, 7);
  const amount = initial - 100;
  const strict = { mode: 'tunable', read: MAJORITY_SIZE, write: random.between(3, 4) } as const;
  const [setting, isConcurrent] = random.oneOf<readonly [PracticeConsistencySetting, boolean]>([
    [CP_SETTING, true],
    [strict, false],
    [strict, true],
    [strict, true],
  ]);
  const acts = [paymentBy(first, amount), { ...paymentBy(second, amount), isConcurrent }];
  const scene = { setting, layout: randomLayout(random, hasNoPartition), initial, acts };
  return {
    lesson: 'lock',
    options: [
      { id: 'one', label: ({ text }) => text.race.one, scene, if: [['paid', 'is', 1]] },
      { id: 'both', label: ({ text }) => text.race.both, scene, if: [['paid', 'is', 2]] },
    ],
    story: ({ text }) => text.race[isConcurrent ? 'atOnce' : 'inTurn']({ initial, amount }),
    prompt: ({ text }) => text.race.prompt,
    why: ({ text }, readings) => [
      readings['paid'] === 2
        ? text.race.noLock({ initial, left: initial - amount })
        : text.race[setting === CP_SETTING ? 'ordered' : 'overlap']({ left: initial - amount }),
    ],
  };
};
