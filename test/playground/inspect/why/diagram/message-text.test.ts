import { describe, expect, test } from 'vitest';
import { builtIn, createSimulation } from '../../../../../src/library.ts';
import type { Intervention, Run } from '../../../../../src/library.ts';
import { RunLog } from '../../../../../src/engine/diagram/run-log.ts';
import { messageDetailsOf } from '../../../../../src/engine/diagram/details.ts';
import { createHostLookup } from '../../../../../src/ui/wording/places.ts';
import {
  contentsText,
  deliveryText,
} from '../../../../../src/playground/inspect/why/diagram/message-text.ts';
import type { DiagramTextContext } from '../../../../../src/playground/inspect/why/diagram/text-context.ts';
import { loadInspectorMessages } from '../../../../../src/ui/text/inspector/load.ts';
import { loadSpaceTimeMessages } from '../../../../../src/playground/inspect/why/diagram/text/load.ts';
import { LANGUAGE_CHOICES, loadWords } from '../../../../../src/ui/text/load.ts';
import { MESSAGE_NAMES } from '../../../../../src/ui/text/message-names.ts';
import { ISLAND, check, ms, pay, runOf } from '../../../../engine/runs.ts';

/** `other` stands for the messages of a user's own protocol, which are shown as JSON. */
const KINDS = Object.keys(MESSAGE_NAMES).filter((kind) => kind !== 'other');

const ACTS: Intervention[] = [
  pay(ms(1000), 'asha', 100),
  { kind: 'cut', at: ms(1500), fibres: ISLAND },
  pay(ms(2000), 'asha', 50),
  pay(ms(2000), 'ravi', 50),
  { kind: 'heal', at: ms(4000), fibres: ISLAND },
  check(ms(4050), 'asha'),
  // The Worli replica is paused through the election, so it resumes still following the old leader.
  { kind: 'pause', at: ms(5900), host: 'worli' },
  { kind: 'crash', at: ms(6000), host: 'bkc' },
  pay(ms(6010), 'ravi', 10),
  check(ms(6020), 'asha'),
  { kind: 'restart', at: ms(8000), host: 'bkc' },
  { kind: 'resume', at: ms(8050), host: 'worli' },
  check(ms(9000), 'ravi'),
];

/** Details of up to four messages for each combination of kind and outcome. */
function sampleMessages(run: Run, until = ms(14_000)) {
  const log = new RunLog();
  const simulation = createSimulation(run, { observers: () => [log] });
  simulation.runUntil(until);
  const messages = new Map([...log.loggedMessages].map((one) => [one.flight.id, one]));
  const counts = new Map<string, number>();
  return [...messages.values()].flatMap((loggedMessage) => {
    const { kind, status, messageClass, death } = loggedMessage.flight;
    const key = [kind, status, messageClass, death?.why].join('/');
    const count = (counts.get(key) ?? 0) + 1;
    counts.set(key, count);
    return count > 4 ? [] : [messageDetailsOf({ simulation, messages }, loggedMessage)];
  });
}

describe('message descriptions in the space-time diagram', async () => {
  // Enough traffic for requests to hit a lagging replica and a deposed leader.
  const crowd = [{ path: 'crowd.size', value: 12 }];
  const blocking = [...crowd, { path: 'services.main.readRepair', value: 'blocking' }];
  // Makes anti-entropy the only way for a replica to catch up.
  const often = [
    { path: 'services.main.dynamo.antiEntropyInterval', value: ms(300) },
    { path: 'services.main.dynamo.hintedHandoff', value: false },
  ];
  const short = [
    ...crowd,
    { path: 'services.main.raft.snapshotAfter', value: 4 },
    { path: 'services.main.raft.reads', value: 'follower' },
  ];
  const members = [
    { path: 'services.main.dynamo.coordinator', value: 'member' },
    { path: 'services.main.dynamo.n', value: 2 },
  ];
  const turning = (['cp', 'ap', 'cp'] as const).map((mode, i): Intervention => ({
    kind: 'switch',
    at: ms(2500 + 2600 * i),
    service: 'main',
    mode,
  }));
  const switched = [...ACTS, ...turning].toSorted((a, b) => a.at - b.at);
  const serial = ['read', 'write'].map((field) => ({
    path: `services.main.${field}`,
    value: 'SERIAL',
  }));
  const rivals = [pay(ms(1000), 'asha', 400), pay(ms(1000), 'ravi', 300)];
  const transfer: Intervention = { kind: 'transfer', at: ms(1000), service: 'main', host: 'vashi' };
  const watchful = { rules: [{ id: 'alone', when: { silent: 2 }, refuse: true }] };
  const mumbai = builtIn('mumbai')!;
  const withPolicy = {
    ...mumbai,
    services: { main: { ...mumbai.services['main']!, policy: watchful } },
  };
  // Long enough for a replica to miss several blocks, and to catch up.
  const outage: Intervention[] = [
    { kind: 'crash', at: ms(500), host: 'worli' },
    ...[1000, 5000, 9000].map((at) => pay(ms(at), 'ravi', 10)),
    { kind: 'restart', at: ms(25_000), host: 'worli' },
    pay(ms(26_000), 'ravi', 10),
  ];
  const samples = [
    ...sampleMessages(runOf({ mode: 'cp', scenario: withPolicy, interventions: [transfer] })),
    ...(['longest-chain', 'bft'] as const).flatMap((mode) =>
      sampleMessages(runOf({ mode, interventions: outage }), ms(40_000)),
    ),
    ...sampleMessages(runOf({ mode: 'tunable', interventions: rivals, settings: serial })),
    ...sampleMessages(runOf({ mode: 'ap', interventions: switched, settings: crowd })),
    ...sampleMessages(runOf({ mode: 'cp', interventions: ACTS, settings: crowd })),
    ...sampleMessages(runOf({ mode: 'cp', interventions: ACTS, settings: short })),
    ...sampleMessages(runOf({ mode: 'ap', interventions: ACTS, settings: crowd })),
    ...sampleMessages(
      runOf({ mode: 'tunable', interventions: ACTS, settings: [...blocking, ...often] }),
    ),
    ...sampleMessages(runOf({ mode: 'tunable', interventions: ACTS, settings: members })),
  ];
  const { scenario } = createSimulation(runOf({ settings: crowd }));
  const contexts = await Promise.all(
    LANGUAGE_CHOICES.map(async ({ id }): Promise<DiagramTextContext> => {
      const words = await loadWords(id);
      const [inspectorText, text] = await Promise.all([
        loadInspectorMessages(id),
        loadSpaceTimeMessages(id),
      ]);
      return { words, inspectorText, text, scenario, places: createHostLookup(words, scenario) };
    }),
  );

  test('the sample runs for these tests send every kind of message', () => {
    const sent = new Set(samples.map(({ message }) => message.kind));
    expect([...sent].toSorted()).toEqual(KINDS.toSorted());
  });

  test.each(LANGUAGE_CHOICES.map(({ name }, at) => [name, at] as const))(
    'every kind of message is described in a complete sentence (language: %s)',
    (_, at) => {
      const context = contexts[at]!;
      for (const sample of samples) {
        const text = contentsText(context, sample);
        expect(text).toMatch(/^\S.*[.?।]$/u);
        expect(text).not.toMatch(/undefined|NaN|\[object/);
        expect(deliveryText(context, sample.message)).toMatch(/[.।]$/u);
        // A transfer of leadership begins with the user, not with a timer or a request.
        if (sample.message.kind !== 'timeout-now') expect(sample.origin).not.toBeNull();
      }
    },
  );
});
