//
import { describe, expect, it, vi } from 'vitest';
import { createSimulation, ENGINE_REVISION } from '../../../../src/engine/internal.ts';
import type {
  EventLogLine,
  RunEvent,
  Intervention,
  Mode,
  Run,
} from '../../../../src/engine/internal.ts';
import { CALL_NOTES, DYNAMO_NOTES, RAFT_NOTES } from '../../../trace/notes.ts';
import { mumbai } from '../../../../src/engine/scenario/library/mumbai.ts';
import { compareDefaults } from '../../../../src/app/run/as-shipped.ts';
import {
  EVENT_LOG_CATEGORIES,
  eventLogCategoryOf,
} from '../../../../src/playground/inspect/messages/kinds.ts';
import type { EventLogTextContext } from '../../../../src/ui/wording/parts.ts';
import { createHostLookup } from '../../../../src/ui/wording/places.ts';
import { logEventSentence } from '../../../../src/ui/wording/sentence.ts';
import { PROTOCOL_UI } from '../../../../src/playground/protocols/index.ts';
import { loadInspectorMessages } from '../../../../src/ui/text/inspector/load.ts';
import { LANGUAGE_CHOICES, loadWords } from '../../../../src/ui/text/load.ts';
import { runOf } from '../../../engine/runs.ts';

vi.setConfig({ testTimeout: 120_000 });

const contexts = await Promise.all(
  LANGUAGE_CHOICES.map(async ({ id }): Promise<[string, EventLogTextContext]> => {
    const words = await loadWords(id);
    const scenario = mumbai;
    return [
      id,
      {
        words,
        inspectorText: await loadInspectorMessages(id),
        scenario,
        places: createHostLookup(words, scenario),
      },
    ];
  }),
);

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
  read: 0,
  ballot: [2000, 0],
  higher: [2001, 3],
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
  step: 'began',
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
  rule: { id: 'all', read: 'ONE', refuse: true, members: [0] },
  seen: { load: 40, late: 0.2, silent: [1] },
  action: 'drop',
  serves: 0,
  lost: 2,
  violation: { kind: 'order', operations: [], versions: [], blame: 0, cause: { kind: 'lag' } },
  write: { version: 0, data: 400, cause: 'crash' },
};
const REASONS: Readonly<Record<string, readonly string[]>> = {
  'stepped-down': ['higher-term', 'lost-majority', 'removed', 'transfer', 'takeover'],
  'refused-vote': ['old-term', 'already-voted', 'log-behind', 'hears-leader'],
  'refused-entries': ['old-term', 'gap', 'conflict'],
  refused: ['no-leader', 'timed-out'],
  died: ['cut', 'loss', 'down', 'overload', 'block', 'switch'],
};

function sample(kind: string, why: string): EventLogLine {
  const event = { ...ANY, kind, why } as unknown as RunEvent;
  return {
    serial: 1,
    first: 1,
    last: 2,
    count: 2,
    slot: 0,
    event,
    all: [1, 2],
    operations: [],
  };
}

const BLOCK_NOTES =
  'mined reorg confirmed read conflict proposed locked decided next-round equivocated'
    .split(' ')
    .map((kind) => `block-${kind}`);
const OTHER_HAPPENINGS =
  'cut healed switched died touched crashed restarted invoked answered contradiction write-lost reunited'.split(
    ' ',
  );
const ALL = [
  ...BLOCK_NOTES,
  ...RAFT_NOTES,
  ...CALL_NOTES,
  ...DYNAMO_NOTES,
  'policy-changed',
  ...OTHER_HAPPENINGS,
];

function expectSentence(sentence: string): void {
  expect(sentence).not.toMatch(/undefined|NaN|\[object|\$\{/);
  expect(sentence.length).toBeGreaterThan(8);
}

describe.each(contexts)('event-log sentences in language %s', (language, context) => {
  it.each(ALL)('the event %s has a sentence and a log category', (kind) => {
    for (const why of REASONS[kind] ?? ['']) {
      const line = sample(kind, why);
      expectSentence(logEventSentence(context, line));
      expect(EVENT_LOG_CATEGORIES).toContain(eventLogCategoryOf(line));
    }
  });

  it('log events from simulated runs render as sentences, in Devanagari only for Hindi', () => {
    for (const [scenario, mode] of [
      ['mumbai-island-cut', 'cp'],
      ['mumbai-island-cut', 'ap'],
      ['mumbai-island-cut', 'tunable'],
    ] as const) {
      const lines = [...linesOf(scenario, mode), ...linesOf(scenario, mode, SWITCHES)];
      for (const line of lines) {
        const sentence = logEventSentence(context, line);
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

const known = new Map<string, readonly EventLogLine[]>();
function linesOf(
  scenario: string,
  mode: Mode,
  interventions: Intervention[] = [],
): readonly EventLogLine[] {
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

describe('the comparison of the simulator’s default settings with those of the real systems that it models', () => {
  it.each(contexts)(
    'two defaults that differ are never displayed as the same text (language %s)',
    (_, { inspectorText }) => {
      for (const mode of ['cp', 'ap', 'tunable'] as const) {
        // Serial writes bring in the defaults of Paxos as well.
        const settings = mode === 'cp' ? [] : [{ path: 'services.main.write', value: 'SERIAL' }];
        const [beside] = compareDefaults(runOf({ mode, settings }));
        const [plain] = compareDefaults(runOf({ mode }));
        const [ours, shipped] = (['ours', 'shipped'] as const).map((whose) => {
          const [all, usual] = [beside!, plain!].map((one) =>
            PROTOCOL_UI[one[whose].model.protocol]!.describeDefaults(
              inspectorText,
              one[whose],
              whose,
            ),
          );
          // A scenario that sets a level keeps its own number of replicas.
          return { ...all, copies: usual!.copies };
        });
        for (const { id } of beside!.originals) {
          expect(ours![id], id).not.toMatch(/^$|undefined|NaN/);
          expect(shipped![id], id).not.toMatch(/^$|undefined|NaN/);
          expect(shipped![id], id).not.toBe(ours![id]);
        }
      }
    },
  );
});
