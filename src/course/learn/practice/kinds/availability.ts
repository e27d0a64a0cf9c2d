/**
 * Generates practice questions about availability and latency. Each generator first picks the right
 * answer at random, and then picks a situation that produces this answer. That way, every answer is
 * right equally often.
 */
import { shuffledCopy } from '../question.ts';
import type { QuestionGenerator, QuestionOption } from '../question.ts';
import {
  HOSTS,
  MAJORITY_SIZE,
  PRACTICE_CLIENTS,
  randomLayout,
  areClientsSeparated,
  hasNoPartition,
  hostsOnSideOf,
  sideSizeOf,
} from '../scene.ts';
import type { PartitionLayout, PracticeScene } from '../scene.ts';
import {
  AP_SETTING,
  CP_SETTING,
  QUORUM_SETTINGS,
  paymentConfirmed,
  randomWalletSetup,
  paymentBy,
  readBy,
  paymentRefused,
  describePartitionSides,
  whoSucceedsOptions,
} from './parts.ts';

/** Generates a question on whose payment succeeds during a partition under CP. */
export const generateMajorityQuestion: QuestionGenerator = (random) => {
  const { initial, firstAmount, secondAmount } = randomWalletSetup(random);
  const hasMajority = PRACTICE_CLIENTS.map(() => random.chance(50));
  const layout = randomLayout(
    random,
    (candidate) =>
      !hasNoPartition(candidate) &&
      PRACTICE_CLIENTS.every(
        (person, index) => sideSizeOf(candidate, person) >= MAJORITY_SIZE === hasMajority[index],
      ),
  );
  const acts = [paymentBy('asha', firstAmount), paymentBy('ravi', secondAmount)];
  return {
    lesson: 'refuse',
    options: whoSucceedsOptions(
      'options',
      { setting: CP_SETTING, layout, initial, acts },
      (person, succeeds) => (succeeds ? paymentConfirmed : paymentRefused)(person),
    ),
    story: ({ text }) => text.majority.story,
    prompt: ({ text }) => text.majority.prompt,
    why: (wording) => [wording.text.majority.why, describePartitionSides(wording, layout)],
  };
};

/**
 * Generates a question on whether a read and a payment succeed during a partition, given R and W.
 */
export const generateQuorumQuestion: QuestionGenerator = (random) => {
  const { first: reader, second: payer, initial, firstAmount } = randomWalletSetup(random);
  const canRead = random.chance(50);
  const canPay = random.chance(50);
  const settingsFor = (candidate: PartitionLayout) =>
    QUORUM_SETTINGS.filter(
      ({ read, write }) =>
        sideSizeOf(candidate, reader) >= read === canRead &&
        sideSizeOf(candidate, payer) >= Math.max(read, write) === canPay,
    );
  const layout = randomLayout(
    random,
    (candidate) => areClientsSeparated(candidate) && settingsFor(candidate).length > 0,
  );
  const setting = random.oneOf(settingsFor(layout));
  const acts = [readBy(reader), paymentBy(payer, firstAmount)];
  return {
    lesson: 'quorum',
    options: whoSucceedsOptions(
      'requestOptions',
      { setting, layout, initial, acts },
      (person, succeeds) =>
        person === payer
          ? (succeeds ? paymentConfirmed : paymentRefused)(payer)
          : [`${reader}.lastRead`, 'is', succeeds ? initial : null],
    ),
    story: ({ text, nameOf }) =>
      text.quorum.story({ reader: nameOf(reader), payer: nameOf(payer) }),
    prompt: ({ text }) => text.quorum.prompt,
    why: ({ text, nameOf }) => [
      text.quorum.read({ reader: nameOf(reader), ...setting, size: sideSizeOf(layout, reader) }),
      text.quorum.pay({
        payer: nameOf(payer),
        need: Math.max(setting.read, setting.write),
        size: sideSizeOf(layout, payer),
      }),
    ],
  };
};

/** Generates a question on whether a payment succeeds under CP after some replicas have crashed. */
export const generateCrashQuestion: QuestionGenerator = (random) => {
  const { first: payer, initial, firstAmount } = randomWalletSetup(random);
  const isCut = random.chance(50);
  const layout = randomLayout(random, (candidate) =>
    isCut
      ? candidate.sides.length === 2 && sideSizeOf(candidate, payer) === MAJORITY_SIZE + 1
      : hasNoPartition(candidate),
  );
  const side = hostsOnSideOf(layout, payer);
  const running = MAJORITY_SIZE - random.integerBelow(2);
  const others = side.filter((host) => host !== layout.hostOf[payer]);
  const crashed = shuffledCopy(random, others).slice(0, side.length - running);
  const scene = {
    setting: CP_SETTING,
    layout,
    initial,
    crashed,
    acts: [paymentBy(payer, firstAmount)],
  };
  return {
    lesson: 'down',
    options: [
      { id: 'yes', label: ({ text }) => text.crash.yes, scene, if: [paymentConfirmed(payer)] },
      { id: 'no', label: ({ text }) => text.crash.no, scene, if: [paymentRefused(payer)] },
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
export const generateLatencyQuestion: QuestionGenerator = (random) => {
  const { first, second, initial, firstAmount, secondAmount } = randomWalletSetup(random);
  const layout = randomLayout(random, hasNoPartition);
  const near = random.oneOf([...PRACTICE_CLIENTS, null]);
  const scene: PracticeScene = {
    layout,
    initial,
    acts: [paymentBy(first, firstAmount), paymentBy(second, secondAmount)],
    ...(near ? { setting: CP_SETTING, leader: layout.hostOf[near] } : { setting: AP_SETTING }),
  };
  const waits = PRACTICE_CLIENTS.map((person) => `${person}.waitedMs`);
  const sooner = PRACTICE_CLIENTS.map((person, index): QuestionOption => ({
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
        return [
          text.latency.ap,
          text.latency.within({ waitMs: Math.max(...PRACTICE_CLIENTS.map(msOf)) }),
        ];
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
