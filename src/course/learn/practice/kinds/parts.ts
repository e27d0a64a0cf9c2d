/** Helpers that several generators of practice questions share. */
import type { Condition, SeededRandom } from '../../../../engine/internal.ts';
import { rupees } from '../../../../ui/text/format.ts';
import { shuffled } from '../question.ts';
import type { Option, Wording } from '../question.ts';
import { PEOPLE, areTogether, sizeOf } from '../scene.ts';
import type { Layout, Person, Scene } from '../scene.ts';

export const CP = { mode: 'cp' } as const;
export const AP = { mode: 'ap' } as const;

/** Every combination of R and W for five replicas. */
export const QUORUMS = [1, 2, 3, 4, 5].flatMap((read, _, all) =>
  all.map((write) => ({ mode: 'tunable' as const, read, write })),
);

export const confirmed = (person: Person): Condition => [`${person}.outcome`, 'is', 'ok'];
export const refused = (person: Person): Condition => [`${person}.outcome`, 'is', 'failed'];

/** Returns the conditions that all replicas end with `value`. */
export const settlesAt = (value: number): Condition[] => [
  ['agree', 'is', true],
  ['bkc.value', 'is', value],
];

export const pays = (by: Person, amount: number) => ({ kind: 'pay', by, amount }) as const;
export const reads = (by: Person) => ({ kind: 'read', by }) as const;

/**
 * Randomly picks the order in which the two people act, an initial balance, and two different
 * payments that the balance covers.
 */
export function drawWallet(random: SeededRandom) {
  const [first, second] = shuffled(random, PEOPLE) as [Person, Person];
  const [firstAmount, secondAmount] = shuffled(random, [100, 200, 300]) as [number, number];
  return { first, second, firstAmount, secondAmount, initial: 100 * random.between(6, 9) };
}

export const amountOption = (scene: Scene, value: number, conditions: Condition[]): Option => ({
  id: String(value),
  label: () => rupees(value),
  scene,
  if: conditions,
});

/**
 * Returns the four options for a question on whose request succeeds: only Asha's, only Ravi's,
 * both, or neither.
 */
export function whoOptions(
  labels: 'options' | 'requestOptions',
  scene: Scene,
  outcomeOf: (person: Person, succeeds: boolean) => Condition,
): Option[] {
  const only = (served: readonly Person[]) =>
    PEOPLE.map((person) => outcomeOf(person, served.includes(person)));
  return [
    ...PEOPLE.map((person): Option => ({
      id: person,
      label: ({ text, nameOf }) => text[labels].only({ who: nameOf(person) }),
      scene,
      if: only([person]),
    })),
    { id: 'both', label: ({ text }) => text[labels].both, scene, if: only(PEOPLE) },
    { id: 'neither', label: ({ text }) => text[labels].neither, scene, if: only([]) },
  ];
}

/** Returns a sentence that says how many replicas each person can reach. */
export const sidesSentence = ({ text, nameOf }: Wording, layout: Layout): string =>
  text.sides[areTogether(layout) ? 'together' : 'apart']({
    first: nameOf('asha'),
    second: nameOf('ravi'),
    firstSize: sizeOf(layout, 'asha'),
    secondSize: sizeOf(layout, 'ravi'),
  });
