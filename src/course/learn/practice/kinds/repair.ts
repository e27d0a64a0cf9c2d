/** Generates practice questions about which writes survive once a partition has healed. */
import type { QuestionGenerator, QuestionOption, QuestionTextContext } from '../question.ts';
import {
  CLOCK_SKEW_MINUTES,
  areClientsOnSameSide,
  randomLayout,
  areClientsSeparated,
} from '../scene.ts';
import type { PracticeScene } from '../scene.ts';
import {
  AP_SETTING,
  CP_SETTING,
  amountOption,
  randomWalletSetup,
  paymentBy,
  replicasConvergeTo,
} from './parts.ts';

type Wallet = ReturnType<typeof randomWalletSetup>;

const paymentsOf = ({ first, second, firstAmount, secondAmount, initial }: Wallet) => ({
  initial,
  acts: [paymentBy(first, firstAmount), paymentBy(second, secondAmount)],
  repairs: true,
});

const named = ({ nameOf }: QuestionTextContext, wallet: Wallet) => ({
  ...wallet,
  first: nameOf(wallet.first),
  second: nameOf(wallet.second),
});

/**
 * The feedback for a learner who adds up the changes of both sides. Under last write wins, that is
 * the most common wrong answer.
 */
const NO_SUM = { mistake: ({ text }: QuestionTextContext) => text.repair.noSum };

/**
 * Returns the options for which payment is lost: the first payer's, the second payer's, or neither.
 */
function lostPaymentOptions(scene: PracticeScene, wallet: Wallet): QuestionOption[] {
  const { first, second, firstAmount, secondAmount, initial } = wallet;
  const lostBy = [first, second].map((person): QuestionOption => ({
    id: person,
    label: ({ text, nameOf }) => text.repair.of({ who: nameOf(person) }),
    scene,
    if: [
      ['lost', 'is', 1],
      ...replicasConvergeTo(initial - (person === first ? secondAmount : firstAmount)),
    ],
  }));
  return [
    ...lostBy,
    { id: 'neither', label: ({ text }) => text.options.neither, scene, if: [['lost', 'is', 0]] },
  ];
}

/** Generates a question on which of two payments made during a partition is lost. */
export const generateRepairQuestion: QuestionGenerator = (random) => {
  const wallet = randomWalletSetup(random);
  const { first, second } = wallet;
  const [setting, fits] = random.oneOf([
    ...Array.from({ length: 4 }, () => [AP_SETTING, areClientsSeparated] as const),
    [AP_SETTING, areClientsOnSameSide] as const,
    [CP_SETTING, areClientsSeparated] as const,
  ]);
  const layout = randomLayout(
    random,
    (candidate) => candidate.sides.length === 2 && fits(candidate),
  );
  const scene = { setting, layout, ...paymentsOf(wallet) };
  return {
    lesson: 'always',
    options: lostPaymentOptions(scene, wallet),
    story: (wording) => wording.text.repair.story(named(wording, wallet)),
    prompt: ({ text }) => text.repair.prompt,
    measures: ['paid', `${first}.outcome`],
    why: (wording, readings) => {
      const { repair: text } = wording.text;
      const left = Number(readings['bkc.value']);
      if (readings['lost']) return [text.overwritten({ ...named(wording, wallet), left })];
      if (readings['paid'] === 2) return [text.builtOn({ ...named(wording, wallet), left })];
      const payer = wording.nameOf(readings[`${first}.outcome`] === 'ok' ? second : first);
      return [text.refused({ payer })];
    },
  };
};

/**
 * Generates the same question as `generateRepairQuestion`, but each option is right equally often. In
 * `generateRepairQuestion`, the lost payment is nearly always the first one. That function cannot be
 * changed, because published links depend on the questions that it generates.
 */
export const generateLostWriteQuestion: QuestionGenerator = (random) => {
  const wallet = randomWalletSetup(random);
  const situation = random.oneOf(['split', 'fastClock', 'together'] as const);
  const fits = situation === 'together' ? areClientsOnSameSide : areClientsSeparated;
  const layout = randomLayout(
    random,
    (candidate) => candidate.sides.length === 2 && fits(candidate),
  );
  const hasFastClock = situation === 'fastClock';
  const scene = {
    setting: AP_SETTING,
    layout,
    ...(hasFastClock && { fastClock: layout.hostOf[wallet.first] }),
    ...paymentsOf(wallet),
  };
  return {
    lesson: 'always',
    options: lostPaymentOptions(scene, wallet),
    story: (wording) => {
      const names = named(wording, wallet);
      return hasFastClock
        ? wording.text.clock.story({ ...names, who: names.first, minutes: CLOCK_SKEW_MINUTES })
        : wording.text.repair.story(names);
    },
    prompt: ({ text }) => (hasFastClock ? text.repair.promptAfterRepair : text.repair.prompt),
    measures: ['lostToClock'],
    why: (wording, readings) => {
      const facts = { ...named(wording, wallet), left: Number(readings['bkc.value']) };
      if (readings['lostToClock']) return [wording.text.clock.earlierWins(facts)];
      return [wording.text.repair[readings['lost'] ? 'overwritten' : 'builtOn'](facts)];
    },
  };
};

/**
 * Generates a question on the final balance under last write wins, when one replica's clock is
 * ahead.
 */
export const generateClockSkewQuestion: QuestionGenerator = (random) => {
  const wallet = randomWalletSetup(random);
  const { first, second, firstAmount, secondAmount, initial } = wallet;
  const layout = randomLayout(random, areClientsSeparated);
  const fast = random.chance(65) ? first : second;
  const scene = {
    setting: AP_SETTING,
    layout,
    fastClock: layout.hostOf[fast],
    ...paymentsOf(wallet),
  };
  return {
    lesson: 'always',
    options: [firstAmount, secondAmount, firstAmount + secondAmount].map((spent) => ({
      ...amountOption(scene, initial - spent, replicasConvergeTo(initial - spent)),
      ...(spent === firstAmount + secondAmount && NO_SUM),
    })),
    story: (wording) =>
      wording.text.clock.story({
        ...named(wording, wallet),
        who: wording.nameOf(fast),
        minutes: CLOCK_SKEW_MINUTES,
      }),
    prompt: ({ text }) => text.clock.prompt,
    measures: ['lostToClock'],
    why: (wording, readings) => [
      wording.text.clock[readings['lostToClock'] ? 'earlierWins' : 'laterWins'](
        named(wording, wallet),
      ),
    ],
  };
};

/**
 * Generates a question on the final count of likes, with either a CRDT counter or last write wins.
 */
export const generateMergeQuestion: QuestionGenerator = (random) => {
  const { first, second, firstAmount, secondAmount } = randomWalletSetup(random);
  const initial = 10 * random.between(2, 8);
  const firstLikes = firstAmount / 100 + 1;
  const secondLikes = secondAmount / 100 + 1;
  const join = random.oneOf(['merge', 'last-writer'] as const);
  const scene: PracticeScene = {
    setting: AP_SETTING,
    layout: randomLayout(random, areClientsSeparated),
    initial,
    data: { kind: 'counter', unit: 'likes', join },
    acts: [
      { kind: 'add', by: first, amount: firstLikes },
      { kind: 'add', by: second, amount: secondLikes },
    ],
    repairs: true,
  };
  const likes = ({ nameOf }: QuestionTextContext) => ({
    first: nameOf(first),
    second: nameOf(second),
    initial,
    firstLikes,
    secondLikes,
  });
  return {
    lesson: 'likes',
    options: [firstLikes, secondLikes, firstLikes + secondLikes].map((added) => ({
      id: String(initial + added),
      label: ({ text }) => text.merge.likes({ count: initial + added }),
      scene,
      if: replicasConvergeTo(initial + added),
      ...(added === firstLikes + secondLikes && NO_SUM),
    })),
    story: (wording) =>
      `${wording.text.merge.stored[join]} ${wording.text.merge.story(likes(wording))}`,
    prompt: ({ text }) => text.merge.prompt,
    measures: ['lost'],
    why: (wording, readings) => [
      wording.text.merge[readings['lost'] ? 'overwritten' : 'added']({
        ...likes(wording),
        count: Number(readings['bkc.value']),
      }),
    ],
  };
};
