/**
 * Generates practice questions about what a read returns, and about what two payments do to one
 * balance.
 */
import type { Draw } from '../question.ts';
import { HOSTS, MAJORITY, areTogether, drawLayout, isSplit, isWhole, sizeOf } from '../scene.ts';
import type { Layout, Setting } from '../scene.ts';
import { AP, CP, QUORUMS, amountOption, confirmed, drawWallet, pays, reads } from './parts.ts';
import { quorumOverlap } from '../../../../engine/internal.ts';

/**
 * Generates a question on what a read returns during a partition, after another client's payment.
 */
export const read: Draw = (random) => {
  const { first: payer, second: reader, initial, firstAmount: amount } = drawWallet(random);
  const hasMajority = (candidate: Layout) => sizeOf(candidate, reader) >= MAJORITY;
  const cases: readonly (readonly [Setting, (layout: Layout) => boolean])[] = [
    [AP, isSplit],
    [AP, areTogether],
    [CP, (candidate) => isSplit(candidate) && hasMajority(candidate)],
    [CP, (candidate) => areTogether(candidate) && hasMajority(candidate)],
    [CP, (candidate) => isSplit(candidate) && !hasMajority(candidate)],
    [CP, (candidate) => !hasMajority(candidate)],
  ];
  const [setting, fits] = random.oneOf(cases);
  const layout = drawLayout(random, (candidate) => candidate.sides.length === 2 && fits(candidate));
  const scene = { setting, layout, initial, acts: [pays(payer, amount), reads(reader)] };
  const seen = `${reader}.lastRead`;
  return {
    lesson: setting === AP ? 'boards' : 'refuse',
    options: [
      ...[initial, initial - amount].map((balance) =>
        amountOption(scene, balance, [[seen, 'is', balance]]),
      ),
      {
        id: 'error',
        label: ({ text }) => text.read.error,
        mistake: ({ text, nameOf }) =>
          setting === AP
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
export const overlap: Draw = (random) => {
  const { first: payer, second: reader, initial, firstAmount: amount } = drawWallet(random);
  const overlaps = random.chance(50);
  // Keep R at most W. A payment also reads, so with a larger R it would need to reach more than W
  // replicas.
  const setting = random.oneOf(
    QUORUMS.filter(
      ({ read: r, write: w }) =>
        r <= w && w < HOSTS.length && quorumOverlap(r, w, HOSTS.length) > 0 === overlaps,
    ),
  );
  const layout = drawLayout(
    random,
    (candidate) => isSplit(candidate) && sizeOf(candidate, payer) === setting.write,
  );
  const scene = { setting, layout, initial, acts: [pays(payer, amount), reads(reader)] };
  return {
    lesson: 'quorum',
    shown: { ...scene, layout: { ...layout, cut: [], sides: [HOSTS] } },
    options: [
      {
        id: 'can',
        label: ({ text }) => text.overlap.can,
        scene,
        if: [confirmed(payer), ['stale', 'is', 1]],
      },
      {
        id: 'cannot',
        label: ({ text }) => text.overlap.cannot,
        scene,
        if: [confirmed(payer), ['stale', 'is', 0]],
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
export const race: Draw = (random) => {
  const { first, second } = drawWallet(random);
  const initial = 100 * random.between(4, 7);
  const amount = initial - 100;
  const strict = { mode: 'tunable', read: MAJORITY, write: random.between(3, 4) } as const;
  const [setting, isConcurrent] = random.oneOf<readonly [Setting, boolean]>([
    [CP, true],
    [strict, false],
    [strict, true],
    [strict, true],
  ]);
  const acts = [pays(first, amount), { ...pays(second, amount), isConcurrent }];
  const scene = { setting, layout: drawLayout(random, isWhole), initial, acts };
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
        : text.race[setting === CP ? 'ordered' : 'overlap']({ left: initial - amount }),
    ],
  };
};
