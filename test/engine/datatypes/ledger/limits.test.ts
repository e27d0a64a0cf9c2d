/** Tests that a request that hits a configured limit is `failed`, while one that lacks funds is `declined`. */
import { describe, expect, test } from 'vitest';
import { findingWarnings } from '../../../../src/cli/findings-text.ts';
import { DATA_KINDS } from '../../../../src/engine/datatypes/index.ts';
import type { DataKind } from '../../../../src/engine/datatypes/record.ts';
import { scenarioProblems } from '../../../../src/engine/internal.ts';
import type { Change } from '../../../../src/engine/internal.ts';
import type { KeySettings } from '../../../../src/engine/scenario/types.ts';
import { CLI_WORDS } from '../../../../src/cli/text/index.ts';
import { changes, isolation, pays, reads, reported, triangle } from '../../small.ts';

const merged = (keys: KeySettings, initial = 900) =>
  triangle({ initial: { stock: initial }, keys: { stock: { join: 'merge', ...keys } } });
const adds = (at: number, client: string, amount: number) =>
  changes(at, client, { kind: 'add', amount });
const act = (name: string, fields: Record<string, string | number>): Change => ({
  kind: 'act',
  name,
  fields,
});

test('during a partition, a payment over the spending limit fails and lowers availability', () => {
  const { answers, report } = reported(merged({ kind: 'ledger', limit: 250 }), [
    isolation('block', 500, 'north'),
    pays(1000, 'north', 200),
    pays(2000, 'north', 100),
    pays(3000, 'north', 800),
    adds(4000, 'north', -100),
  ]);
  const atLimit = 'failed partition-limit';
  expect(answers).toEqual(['ok', atLimit, 'declined insufficient', atLimit]);
  expect(report.availability.overall).toBe(0.5);
  expect(report.reasons).toEqual({ 'partition-limit': 2, insufficient: 1 });
});

test('a ledger enforces its spending limit even when there is no partition', () => {
  const interventions = [pays(1000, 'north', 251), pays(2000, 'north', 250)];
  const { answers } = reported(merged({ kind: 'ledger', limit: 250 }), interventions);
  expect(answers).toEqual(['failed partition-limit', 'ok']);
});

test.each(['wallet', 'ledger'] as const)(
  'in CP mode, a payment cannot overdraw a %s, but adding a negative amount can',
  (kind) => {
    const { simulation, answers } = reported(triangle({ mode: 'cp', keys: { stock: { kind } } }), [
      pays(2000, 'east', 901),
      adds(3000, 'east', -901),
      reads(4000, 'west'),
    ]);
    expect(answers).toEqual(['declined insufficient', 'ok', 'ok']);
    expect(simulation.history.at(-1)!.seen!.data).toBe(-1);
  },
);

describe.each<KeySettings>([{ kind: 'ledger', limit: 'share' }, { kind: 'shares' }])(
  'a balance of data type $kind, of which each replica may spend only its own share',
  (keys) => {
    test('a payment above the replica’s share fails with `share-limit`, and one above the total is declined as `insufficient`', () => {
      const { answers } = reported(merged(keys), [pays(100, 'east', 301), pays(200, 'east', 901)]);
      expect(answers).toEqual(['failed share-limit', 'declined insufficient']);
    });

    test.each(['ap', 'cp'] as const)(
      'adding negative amounts cannot take the total below zero, in %s mode',
      (mode) => {
        const scenario = merged(keys);
        scenario.services['main']!.mode = mode;
        const { simulation, answers } = reported(scenario, [
          ...['north', 'east', 'west'].map((client) => adds(900, client, -300)),
          ...['north', 'east', 'west'].map((client) => adds(5000, client, -1)),
          reads(9000, 'west'),
        ]);
        expect(answers.slice(0, 6)).toEqual([
          ...Array.from({ length: 3 }, () => 'ok'),
          ...Array.from({ length: 3 }, () => 'declined insufficient'),
        ]);
        expect(simulation.history.at(-1)!.seen!.data).toBe(0);
      },
    );
  },
);

test.each([{}, { join: 'last-writer' as const }])(
  'validation rejects the `shares` data type (per-replica quotas) unless it is set to merge conflicts: %j',
  (join) => {
    const scenario = triangle({ keys: { stock: { kind: 'shares', ...join } } });
    expect(scenarioProblems(scenario)).toMatchObject([
      { path: 'services.main.keys.stock.join', parameters: { expected: 'merge' } },
    ]);
  },
);

test.each(['ap', 'cp'] as const)(
  'under %s, a write to a text value that is already at its maximum size fails and reports the limit',
  (mode) => {
    const scenario = merged({ kind: 'text' }, 0);
    scenario.services['main']!.mode = mode;
    const writes = [1, 2, 3, 4, 5, 6].map((n) =>
      changes(n * 1000, 'east', act('write', { text: 'a'.repeat(100) })),
    );
    const { simulation, report, answers } = reported(scenario, writes);
    expect(answers.slice(4)).toEqual(['ok', 'failed size-limit']);
    expect(simulation.history.at(-1)!.reply!.limit).toBe(500);
    expect(findingWarnings(report, CLI_WORDS.en)).toEqual([
      'Size limit reached: stock holds at most 500 entries, and 1 more failed.',
    ]);
  },
);

const PAY: Change = { kind: 'pay', amount: 1 };
const PAY_TO = act('pay-to', { to: 'bank:b', amount: 1 });

test.each<[keyof typeof DATA_KINDS, number, (n: number) => Change]>([
  ['ledger', 1000, () => PAY],
  ['terminal', 1000, () => PAY],
  ['orders', 1000, () => PAY],
  ['payments', 1000, () => PAY_TO],
  ['saga', 1000, () => PAY_TO],
  ['two-phase', 1000, () => PAY_TO],
  ['set', 500, (n) => act('add', { item: `item ${n}` })],
  ['text', 500, () => act('write', { text: 'a' })],
])(
  'a data type refuses new entries once it reaches its size limit (type %s, limit %i)',
  (name, limit, changeOf) => {
    const kind: DataKind = DATA_KINDS[name];
    let content = kind.initial(name === 'ledger' ? 5000 : 0);
    for (let id = 1; id <= limit; id++)
      content = kind.change(content, changeOf(id), { id, replica: 0 })!;
    const oneMore = changeOf(limit + 1);
    expect(kind.change(content, oneMore, { id: limit + 1, replica: 0 })).toBeNull();
    expect(kind.limited!(content, oneMore)).toEqual({ why: 'size-limit', limit });
  },
);
