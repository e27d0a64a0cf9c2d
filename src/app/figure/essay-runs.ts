/** The runs of the essay's figures, as the addresses that anybody's figure has. */
import { ENGINE_REVISION, mumbai, scenesOf } from '../../engine/index.ts';
import type {
  Intervention,
  Lesson,
  LessonStep,
  Micros,
  Mode,
  Run,
  Scenario,
} from '../../engine/index.ts';
import { encodeLink } from '../../formats/link/link.ts';
import type { LinkContent } from '../../formats/link/link.ts';
import { lessonPlaceOf } from '../lesson/lesson-steps.ts';
import { builtInLesson } from '../lesson/talks.ts';
import { CURTAIN, OPENING_LEADER, OPENING_SEED, SCENARIO_OPENS_AT } from '../run/first-run.ts';
import { figureQuery } from './address.ts';
import type { FigureView } from './address.ts';

const ms = (millis: number): Micros => millis * 1000;

const pays = (client: string) =>
  ({
    kind: 'invoke',
    client,
    act: { kind: 'change', key: 'wallet', change: { kind: 'pay', amount: 100 } },
  }) as const;
const reads = (client: string) =>
  ({ kind: 'invoke', client, act: { kind: 'check', key: 'wallet' } }) as const;

const { fibres, where } = mumbai.cuts[0]!;
const CUT: Intervention = { kind: 'cut', at: CURTAIN, fibres, where: where! };
const PAID_IN_THE_CUT = [CUT, { ...pays('ravi'), at: ms(2500) }];

/** Both phones reach one machine. */
const ONE_COPY: Scenario = {
  ...mumbai,
  name: 'one-copy',
  sites: mumbai.sites.filter(({ id }) => ['nariman-point', 'bkc', 'andheri'].includes(id)),
  fibres: mumbai.fibres.filter(({ id }) => ['dadar-sion-rail', 'western-line'].includes(id)),
  hosts: [{ id: 'bkc', site: 'bkc' }],
  services: { main: { mode: 'cp', hosts: ['bkc'], initial: { wallet: 600 } } },
  clients: mumbai.clients.map((client) => ({ ...client, host: 'bkc' })),
  cuts: [],
};

const runOf = (
  mode: Mode | null,
  interventions: Intervention[],
  scenario: Run['scenario'] = mumbai.name,
): Run => ({
  scenario,
  ...(mode && { mode }),
  settings: [],
  seed: OPENING_SEED,
  interventions,
  engineRevision: ENGINE_REVISION,
});

function fragmentOf(link: Parameters<typeof encodeLink>[0]): string {
  const encoded = encodeLink(link);
  if (!encoded.ok) throw new Error(`a link of the essay is ${encoded.problem.kind}`);
  return encoded.value;
}

const ofRun = (view: FigureView, controls: string, run: Run, playhead: Micros): string =>
  `${figureQuery(view, controls)}#${fragmentOf({ run, playhead })}`;

function ofLesson(lesson: Lesson, step = lesson.steps.findIndex((one) => one.decisive)): string {
  const { run, until: playhead } = scenesOf(lesson)[step]!;
  return `${figureQuery('scene')}#${fragmentOf({ run, playhead, lesson: lessonPlaceOf(lesson, step) })}`;
}

/** A request must last long enough to be read on a timeline. */
const SLOW_PHONES: Scenario = {
  ...mumbai,
  name: 'many-copies',
  clients: mumbai.clients.map((client) => ({
    ...client,
    access: { kind: 'constant', micros: ms(9) },
  })),
};

type Words = NonNullable<Lesson['words']>;

const ONLY_VOTER = { path: 'services.main.raft.members', value: [OPENING_LEADER] };

/** Raft with one voter is a primary that replicates asynchronously. */
const singleLeader = (words: Words): Lesson => ({
  version: 1,
  id: 'single-leader',
  run: {
    scenario: mumbai.name,
    mode: 'cp',
    seed: OPENING_SEED,
    settings: [ONLY_VOTER],
    interventions: PAID_IN_THE_CUT,
  },
  starts: ms(3000),
  steps: [
    {
      say: 'throughLeader',
      acts: [{ ...reads('asha'), after: 0 }],
      plays: ms(1100),
      holds: [['asha.sees', 'is', null]],
    },
    {
      say: 'fromFollower',
      again: true,
      run: { settings: [ONLY_VOTER, { path: 'services.main.raft.reads', value: 'local' }] },
      acts: [{ ...reads('asha'), after: 0 }],
      plays: ms(100),
      holds: [['asha.sees', 'is', 600]],
    },
    {
      say: 'noPayment',
      acts: [{ ...pays('asha'), after: 0 }],
      plays: ms(1600),
      holds: [['asha.says', 'in', ['failed', 'unknown']]],
    },
  ],
  words,
});

const ENDS = ['andheri', 'nariman-point'];

/** The phones' own replicas, and one cable between them. */
const TWO_COPIES: Scenario = {
  ...mumbai,
  name: 'two-copies',
  sites: mumbai.sites.filter(({ id }) => ENDS.includes(id)),
  fibres: [{ ...mumbai.fibres[0]!, id: 'line', a: 'andheri', b: 'nariman-point' }],
  hosts: ENDS.map((id) => ({ id, site: id })),
  services: { main: { mode: 'ap', hosts: ENDS, initial: { wallet: 600 } } },
  clients: mumbai.clients.map((client) => ({
    ...client,
    access: { kind: 'constant', micros: ms(25) },
  })),
  cuts: [],
};

/** The classic scene of Gilbert and Lynch's proof, with the essay's people and wallet. */
const proof = (words: Words): Lesson => ({
  version: 1,
  id: 'wallet-proof',
  map: false,
  run: { scenario: TWO_COPIES, seed: OPENING_SEED },
  starts: ms(1000),
  steps: [
    {
      say: 'cut',
      mechanism: {
        view: 'sequence',
        from: ms(1000),
        span: ms(250),
        rows: ['ravi', ...ENDS, 'asha'],
        without: 'ravi',
      },
      acts: [{ kind: 'cut', fibres: ['line'], after: 0 }],
      plays: ms(90),
      speed: 0.06,
    },
    {
      say: 'pay',
      acts: [{ ...pays('ravi'), after: ms(6) }],
      plays: ms(58),
      speed: 0.025,
      holds: [['ravi.says', 'is', 'ok']],
    },
    {
      say: 'read',
      acts: [{ ...reads('asha'), after: ms(1) }],
      plays: ms(102),
      speed: 0.035,
      decisive: true,
      holds: [['stale', 'is', 1]],
    },
  ],
  words,
});

const PAID_THEN_READ: LessonStep = {
  acts: [
    { ...pays('asha'), after: 0 },
    { ...reads('ravi'), after: ms(10) },
  ],
  plays: ms(150),
  speed: 0.05,
};

/** The same requests under both protocols, with nothing cut. */
const latency = (words: Words): Lesson => ({
  version: 1,
  id: 'latency',
  run: { scenario: mumbai.name, mode: 'ap', seed: OPENING_SEED },
  starts: ms(1500),
  steps: [
    { ...PAID_THEN_READ, say: 'atOnce', holds: [['stale', 'is', 1]] },
    {
      ...PAID_THEN_READ,
      say: 'talksFirst',
      again: true,
      run: { mode: 'cp' },
      holds: [['stale', 'is', 0]],
      figure: { kind: 'latency', say: 'bars', runs: ['first', 'second'] },
    },
  ],
  words,
});

/** Each figure's query and fragment, by its section. `captions` are the words of the essay's own lessons. */
export function essayFigures(
  language: NonNullable<LinkContent['language']>,
  captions: Record<'singleLeader' | 'proof' | 'latency', Readonly<Record<string, string>>>,
) {
  const both = 'pay:ravi:100,read:asha';
  const inTurn = (gap: Micros) => [
    { ...pays('ravi'), at: ms(1500) },
    { ...reads('asha'), at: ms(1500) + gap },
  ];
  const asked = [...PAID_IN_THE_CUT, { ...reads('asha'), at: ms(3000) }];
  return {
    'one-copy': ofRun('map', `${both},reset`, runOf(null, inTurn(ms(200)), ONE_COPY), ms(2000)),
    copies: ofRun('sequence', 'play', runOf('ap', inTurn(ms(20)), SLOW_PHONES), ms(1750)),
    'the-cut': ofRun('map', `${both},repair`, runOf('cp', asked), ms(3250)),
    'refuse-or-answer': ofRun('map', 'mode,pay:asha:100,repair', runOf('ap', asked), ms(3250)),
    proof: ofLesson(proof({ [language]: captions.proof })),
    'no-ca': ofLesson(singleLeader({ [language]: captions.singleLeader }), 2),
    quorums: ofLesson(builtInLesson('strict-quorum')!),
    latency: ofLesson(latency({ [language]: captions.latency }), 1),
  };
}

/** The fragment that opens a built-in system. */
export const systemFragment = (name: string): string =>
  fragmentOf({ run: runOf(null, [], name), playhead: SCENARIO_OPENS_AT });
