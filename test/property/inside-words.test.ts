/** The sentences of the feed, the inspector and the model card: all kinds, all languages. */
import { describe, expect, it, vi } from 'vitest';
import { OTHER_HAPPENINGS } from '../../src/engine/chronicle/happenings.ts';
import { createSimulation, ENGINE_REVISION } from '../../src/engine/index.ts';
import type { ChronicleLine, Happening, Intervention, Mode, Run } from '../../src/engine/index.ts';
import { DYNAMO_NOTES } from '../../src/engine/protocol/dynamo/notes.ts';
import { CALL_NOTES, RAFT_NOTES } from '../../src/engine/protocol/raft/messages.ts';
import { mumbai } from '../../src/engine/scenario/library/mumbai.ts';
import { besideOriginals } from '../../src/store/run/as-shipped.ts';
import { FEED_KINDS, kindOf } from '../../src/ui/told/kinds.ts';
import type { Tongue } from '../../src/ui/told/parts.ts';
import { placesOf } from '../../src/ui/told/places.ts';
import { sentenceOf } from '../../src/ui/told/sentence.ts';
import { ON_SCREEN } from '../../src/ui/protocols/index.ts';
import { loadInside } from '../../src/words/load-inside.ts';
import { LANGUAGES, loadWords } from '../../src/words/load.ts';
import { runOf } from '../engine/runs.ts';
import { isOnlyTerms } from './field-terms.ts';

vi.setConfig({ testTimeout: 120_000 });

const tongues = await Promise.all(
  LANGUAGES.map(async ({ id }): Promise<[string, Tongue]> => {
    const words = await loadWords(id);
    const scenario = mumbai;
    return [
      id,
      { words, inside: await loadInside(id), scenario, places: placesOf(words, scenario) },
    ];
  }),
);

/** Every parameter that any kind of happening has. */
const ANY = {
  term: 3,
  votes: 3,
  to: 1,
  from: 2,
  leader: 4,
  index: 7,
  id: 0,
  operation: 0,
  version: 0,
  kept: 0,
  dropped: 0,
  key: 'wallet',
  phase: 'write',
  asked: [0, 1, 2],
  by: [0, 1],
  answered: [0],
  have: 2,
  of: 5,
  need: 3,
  owner: 2,
  versions: [1, 2],
  replicas: [1, 2],
  members: [1, 2],
  joint: true,
  peer: 3,
  keys: ['wallet'],
  replica: 4,
  fibre: 1,
  callee: 'bank-delhi',
  act: 'take',
  answer: 'silent',
  state: 'half-open',
  service: 0,
  mode: 'ap',
  messageClass: 'copy',
  deed: 'drop',
  serves: 0,
  lost: 2,
  violation: { kind: 'order', operations: [], versions: [], blame: 0, cause: { kind: 'lag' } },
  write: { version: 0, data: 400, cause: 'crash' },
};
/** Every reason a kind may give. */
const REASONS: Readonly<Record<string, readonly string[]>> = {
  'stepped-down': ['higher-term', 'lost-majority', 'removed'],
  'refused-vote': ['old-term', 'already-voted', 'log-behind', 'hears-leader'],
  'refused-entries': ['old-term', 'gap', 'conflict'],
  refused: ['no-leader', 'timed-out'],
  died: ['cut', 'loss', 'down', 'overload', 'block', 'switch'],
};

function sample(kind: string, why: string): ChronicleLine {
  const happening = { ...ANY, kind, why } as unknown as Happening;
  return {
    serial: 1,
    first: 1,
    last: 2,
    count: 2,
    slot: 0,
    happening,
    all: [1, 2],
    operations: [],
  };
}

const ALL = [...RAFT_NOTES, ...CALL_NOTES, ...DYNAMO_NOTES, ...OTHER_HAPPENINGS];

function expectSentence(sentence: string): void {
  expect(sentence).not.toMatch(/undefined|NaN|\[object|\$\{/);
  expect(sentence.length).toBeGreaterThan(8);
}

describe.each(tongues)('%s', (language, tongue) => {
  it.each(ALL)('has a sentence for %s, and a shelf', (kind) => {
    for (const why of REASONS[kind] ?? ['']) {
      const line = sample(kind, why);
      expectSentence(sentenceOf(tongue, line));
      expect(FEED_KINDS).toContain(kindOf(line));
    }
  });

  it('tells real runs, each line in its own letters', () => {
    for (const [scenario, mode] of [
      ['mumbai-island-cut', 'cp'],
      ['mumbai-island-cut', 'ap'],
      ['mumbai-island-cut', 'tunable'],
    ] as const) {
      const lines = [...linesOf(scenario, mode), ...linesOf(scenario, mode, SWITCHES)];
      for (const line of lines) {
        const sentence = sentenceOf(tongue, line);
        expectSentence(sentence);
        expect(/[ऀ-ॿ]/.test(sentence)).toBe(language === 'hi');
      }
    }
  });
});

const SWITCHES = (['ap', 'cp'] as const).map((mode, i): Intervention => ({
  kind: 'switch',
  at: 10_500_000 + 500_000 * i,
  service: 'main',
  mode,
}));

const known = new Map<string, readonly ChronicleLine[]>();
function linesOf(
  scenario: string,
  mode: Mode,
  interventions: Intervention[] = [],
): readonly ChronicleLine[] {
  const name = `${scenario} ${mode} ${interventions.length}`;
  const run: Run = {
    scenario,
    mode,
    settings: [],
    seed: 3,
    interventions,
    engineRevision: ENGINE_REVISION,
  };
  let lines = known.get(name);
  if (!lines) {
    const simulation = createSimulation(run);
    simulation.runUntil(12_000_000);
    lines = simulation.chronicle;
    known.set(name, lines);
  }
  return lines;
}

describe('our defaults beside the originals’', () => {
  it.each(tongues)('%s has words for both under each rule', (_, { inside }) => {
    for (const mode of ['cp', 'ap', 'tunable'] as const) {
      const [beside] = besideOriginals(runOf({ mode }));
      const [ours, shipped] = (['ours', 'shipped'] as const).map((whose) =>
        ON_SCREEN[beside![whose].model.protocol]!.values(inside, beside![whose], whose),
      );
      for (const { id } of beside!.originals) {
        expect(ours![id], id).not.toMatch(/^$|undefined|NaN/);
        expect(shipped![id], id).not.toMatch(/^$|undefined|NaN/);
        expect(shipped![id], id).not.toBe(ours![id]);
      }
    }
  });
});

describe('catalogues', () => {
  /** Every message with its path and kind; numbers are functions' own affair. */
  function leaves(node: unknown, path = ''): [path: string, leaf: unknown][] {
    if (typeof node === 'object' && node !== null) {
      return Object.entries(node).flatMap(([key, child]) => leaves(child, `${path}.${key}`));
    }
    return [[path, node]];
  }
  const all = tongues.map(([id, { inside }]) => [id, leaves(inside)] as const);
  const shape = (of: readonly (readonly [string, unknown])[]): string[] =>
    of.map(([path, leaf]) => `${path}: ${typeof leaf}`).toSorted();

  it.each(all)('%s has the keys and kinds of English, no more, no less', (_, messages) => {
    expect(shape(messages)).toEqual(shape(all[0]?.[1] ?? []));
  });

  it('Hindi is in Devanagari with Latin digits; the others hold none of it', () => {
    for (const [id, messages] of all) {
      for (const [path, leaf] of messages) {
        if (typeof leaf !== 'string') continue;
        expect(leaf, path).not.toMatch(/[०-९]|\bRs\b|विभाजन|बँटवारा/);
        if (id !== 'hi') expect(leaf, path).not.toMatch(/[ऀ-ॿ]/);
        // Names of protocols, modes and systems stay as they are.
        else if (!/protocols|modes|whose/.test(path) && !isOnlyTerms(leaf))
          expect(leaf, path).toMatch(/[ऀ-ॿ]/);
      }
    }
  });
});
