/**
 * Generates practice questions about availability and latency. Each generator first picks the
 * intended answer at random, and then a situation that produces it, so that no answer is right more
 * often than the others.
 */
import { shuffled } from '../question.ts';
import type { Draw, Option } from '../question.ts';
import { HOSTS, MAJORITY, PEOPLE, drawLayout, isSplit, isWhole, sideOf, sizeOf } from '../scene.ts';
import type { Layout, Scene } from '../scene.ts';
import {
  AP,
  CP,
  QUORUMS,
  confirmed,
  drawWallet,
  pays,
  reads,
  refused,
  sidesSentence,
  whoOptions,
} from './parts.ts';

/** Generates a question on whose payment succeeds during a partition under CP. */
export const majority: Draw = (random) => {
  const { initial, firstAmount, secondAmount } = drawWallet(random);
  const hasMajority = PEOPLE.map(() => random.chance(50));
  const layout = drawLayout(
    random,
    (candidate) =>
      !isWhole(candidate) &&
      PEOPLE.every((person, index) => sizeOf(candidate, person) >= MAJORITY === hasMajority[index]),
  );
  const acts = [pays('asha', firstAmount), pays('ravi', secondAmount)];
  return {
    lesson: 'refuse',
    options: whoOptions('options', { setting: CP, layout, initial, acts }, (person, succeeds) =>
      (succeeds ? confirmed : refused)(person),
    ),
    story: ({ text }) => text.majority.story,
    prompt: ({ text }) => text.majority.prompt,
    why: (wording) => [wording.text.majority.why, sidesSentence(wording, layout)],
  };
};

/**
 * Generates a question on whether a read and a payment succeed during a partition, given R and W.
 */
export const quorum: Draw = (random) => {
  const { first: reader, second: payer, initial, firstAmount } = drawWallet(random);
  const canRead = random.chance(50);
  const canPay = random.chance(50);
  const settingsFor = (candidate: Layout) =>
    QUORUMS.filter(
      ({ read, write }) =>
        sizeOf(candidate, reader) >= read === canRead &&
        sizeOf(candidate, payer) >= Math.max(read, write) === canPay,
    );
  const layout = drawLayout(
    random,
    (candidate) => isSplit(candidate) && settingsFor(candidate).length > 0,
  );
  const setting = random.oneOf(settingsFor(layout));
  const acts = [reads(reader), pays(payer, firstAmount)];
  return {
    lesson: 'quorum',
    options: whoOptions('requestOptions', { setting, layout, initial, acts }, (person, succeeds) =>
      person === payer
        ? (succeeds ? confirmed : refused)(payer)
        : [`${reader}.lastRead`, 'is', succeeds ? initial : null],
    ),
    story: ({ text, nameOf }) =>
      text.quorum.story({ reader: nameOf(reader), payer: nameOf(payer) }),
    prompt: ({ text }) => text.quorum.prompt,
    why: ({ text, nameOf }) => [
      text.quorum.read({ reader: nameOf(reader), ...setting, size: sizeOf(layout, reader) }),
      text.quorum.pay({
        payer: nameOf(payer),
        need: Math.max(setting.read, setting.write),
        size: sizeOf(layout, payer),
      }),
    ],
  };
};

/** Generates a question on whether a payment succeeds under CP after some replicas have crashed. */
export const crash: Draw = (random) => {
  const { first: payer, initial, firstAmount } = drawWallet(random);
  const isCut = random.chance(50);
  const layout = drawLayout(random, (candidate) =>
    isCut
      ? candidate.sides.length === 2 && sizeOf(candidate, payer) === MAJORITY + 1
      : isWhole(candidate),
  );
  const side = sideOf(layout, payer);
  const running = MAJORITY - random.integerBelow(2);
  const others = side.filter((host) => host !== layout.hostOf[payer]);
  const crashed = shuffled(random, others).slice(0, side.length - running);
  const scene = { setting: CP, layout, initial, crashed, acts: [pays(payer, firstAmount)] };
  return {
    lesson: 'down',
    options: [
      { id: 'yes', label: ({ text }) => text.crash.yes, scene, if: [confirmed(payer)] },
      { id: 'no', label: ({ text }) => text.crash.no, scene, if: [refused(payer)] },
    ],
    story: ({ text, placeOf }) =>
      text.crash.story({
        down: crashed.map(placeOf),
        cutOff: HOSTS.filter((host) => !side.includes(host)).map(placeOf),
      }),
    prompt: ({ text, nameOf }) => text.crash.prompt({ payer: nameOf(payer) }),
    why: ({ text, nameOf }) => [
      text.crash.why({ payer: nameOf(payer), running, crashed: crashed.length }),
    ],
  };
};

/** A lower bound, in ms, for a round trip between two replicas. */
const ROUND_TRIP_MS = 30;

/** Generates a question on whose payment is confirmed sooner when there is no partition. */
export const latency: Draw = (random) => {
  const { first, second, initial, firstAmount, secondAmount } = drawWallet(random);
  const layout = drawLayout(random, isWhole);
  const near = random.oneOf([...PEOPLE, null]);
  const scene: Scene = {
    layout,
    initial,
    acts: [pays(first, firstAmount), pays(second, secondAmount)],
    ...(near ? { setting: CP, leader: layout.hostOf[near] } : { setting: AP }),
  };
  const waits = PEOPLE.map((person) => `${person}.waitedMs`);
  const sooner = PEOPLE.map((person, index): Option => ({
    id: person,
    label: ({ text, nameOf }) => text.latency.sooner({ who: nameOf(person) }),
    scene,
    if: [
      [waits[1 - index]!, '>=', waits[index]!],
      [waits[1 - index]!, '>=', ROUND_TRIP_MS],
    ],
  }));
  return {
    lesson: 'sunny',
    options: [
      ...sooner,
      {
        id: 'same',
        label: ({ text }) => text.latency.same,
        scene,
        if: waits.map((wait) => [wait, '<=', ROUND_TRIP_MS - 1]),
      },
    ],
    story: ({ text }) => text.latency.story,
    prompt: ({ text }) => text.latency.prompt,
    why: ({ text, nameOf }, readings) => {
      const msOf = (person: string) => Number(readings[`${person}.waitedMs`]);
      if (!near)
        return [text.latency.ap, text.latency.within({ waitMs: Math.max(...PEOPLE.map(msOf)) })];
      return [
        text.latency.cp({ who: nameOf(near) }),
        text.latency.waits({
          first: nameOf(first),
          second: nameOf(second),
          firstMs: msOf(first),
          secondMs: msOf(second),
        }),
      ];
    },
  };
};
