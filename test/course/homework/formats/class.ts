/** A task and a class's answers, whose verdicts follow from how each was made. */
import { builtIn, SECOND, TRAFFIC_SETTING_PATH } from '../../../../src/engine/internal.ts';
import { scenesOf } from '../../../../src/formats/lesson/scenes.ts';
import type { Intervention, Run } from '../../../../src/engine/internal.ts';
import type { Exercise, Lesson } from '../../../../src/formats/lesson/types.ts';
import type { GradeReason } from '../../../../src/course/homework/formats/grade.ts';
import type { HomeworkVerdict } from '../../../../src/course/homework/formats/results.ts';
import { taskAddress } from '../../../../src/course/homework/formats/task.ts';

const EXERCISE: Exercise = {
  goal: [
    ['asha.outcome', 'in', ['failed', 'unknown']],
    ['ravi.outcome', 'is', 'ok'],
  ],
  allowed: ['cut', 'heal', 'asha', 'ravi'],
  maxInterventions: 5,
};

const lessonWith = (exercise: Exercise): Lesson => ({
  version: 1,
  id: 'homework',
  run: {
    scenario: 'mumbai',
    mode: 'cp',
    seed: 7,
    settings: [{ path: TRAFFIC_SETTING_PATH, value: 'light' }],
  },
  startsAt: SECOND,
  steps: [{ caption: 'task', exercise }],
  text: { en: { title: 'Homework', task: 'Let Ravi pay while Asha cannot.' } },
});

export const TASK = { source: lessonWith(EXERCISE), step: 0 };
const EASIER = { source: lessonWith({ goal: EXERCISE.goal.slice(1) }), step: 0 };
const SITE = 'https://example.org/cap/';
export const TASK_LINK = `${SITE}${taskAddress(TASK)}`;

const mumbai = builtIn('mumbai')!;
const { fibres } = mumbai.cuts[0]!;
const key = mumbai.clients.find(({ id }) => id === 'asha')!.key!;

export const heal = (at: number): Intervention => ({ kind: 'heal', at, fibres });
export const pay = (client: string, at: number): Intervention => ({
  kind: 'invoke',
  at,
  client,
  request: { kind: 'change', key, change: { kind: 'pay', amount: 10 } },
});
/** Cuts Asha off from the majority. Then both pay. */
export const solutionAt = (at: number): Intervention[] => [
  { kind: 'cut', at, fibres },
  pay('asha', at + 3 * SECOND),
  pay('ravi', at + 4 * SECOND),
];

export function linkOf(
  interventions: Intervention[],
  {
    task = TASK,
    playhead = interventions.at(-1)!.at + SECOND,
    ...changes
  }: Partial<Run> & { task?: typeof TASK; playhead?: number } = {},
): string {
  const run = { ...scenesOf(TASK.source)[0]!.run, interventions, ...changes };
  return `${SITE}${taskAddress(task, { run, playhead })}`;
}

type Kind = readonly [HomeworkVerdict, GradeReason, (at: number) => string];
const RIGHT: Kind = ['solved', 'goalReached', (at) => linkOf(solutionAt(at))];
const COPIED: Kind = [
  'solved',
  'goalReached',
  (at) => linkOf(solutionAt(2 * SECOND), { playhead: at }),
];
const KINDS: readonly Kind[] = [
  ['missing', 'empty', () => ''],
  RIGHT,
  COPIED,
  COPIED,
  ['unsolved', 'goalMissed', (at) => linkOf([pay('ravi', at)], { task: EASIER })],
  ['unsolved', 'goalMissed', (at) => linkOf(solutionAt(at).slice(1))],
  ['broken', 'damaged', (at) => linkOf(solutionAt(at)).slice(0, -20)],
  ['unsolved', 'untouched', () => TASK_LINK],
  [
    'unsolved',
    'notAllowed',
    (at) =>
      linkOf([{ kind: 'crash', host: 'worli', at: at - 9 }, ...solutionAt(at)], { task: EASIER }),
  ],
  [
    'unsolved',
    'tooManyActions',
    (at) => linkOf([heal(at - 9), heal(at - 8), heal(at - 7), ...solutionAt(at)]),
  ],
  ['unsolved', 'otherRun', (at) => linkOf(solutionAt(at), { seed: 8 })],
  ['broken', 'notALink', () => 'will send it tomorrow'],
  ...Array.from({ length: 13 }, () => RIGHT),
];

const NAMES = [
  'Asha Rao',
  'Patil, Ravi',
  'मीरा जोशी',
  'Zoë "Zo" D’Souza',
  '=1+1',
  '<b>Imran</b>',
  '007',
];

/** Each student waits half a second longer than the one before: the 200th acts after 103 s. */
export const classOf = (size: number) =>
  Array.from({ length: size }, (_, at) => {
    const [verdict, reason, answerAt] = KINDS[at % KINDS.length]!;
    return {
      name: NAMES[at] ?? `Roll ${at + 1}`,
      verdict,
      reason,
      answer: answerAt(3 * SECOND + (at * SECOND) / 2),
    };
  });

/** As Google Forms exports it. */
export const formCsv = (students: ReturnType<typeof classOf>): string =>
  [
    ['Timestamp', 'Your name', 'Link to your solution'],
    ...students.map(({ name, answer }) => ['2026/01/12 9:41:07 AM GMT+5:30', name, answer]),
  ]
    .map((cells) => `${cells.map((cell) => `"${cell.replaceAll('"', '""')}"`).join()}\n`)
    .join('');
