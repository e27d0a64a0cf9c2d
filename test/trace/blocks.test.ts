// @everyday
/** Golden traces of the blockchain protocols. Run `vitest -u` to rewrite them, then review the diff. */
import { expect, test } from 'vitest';
import { createSimulation } from '../../src/library.ts';
import { ledgersScenario } from '../../src/course/content/systems/ledgers/scenario.ts';
import { SECOND, check, ms, pay, runOf } from '../engine/runs.ts';

const [cut, heal] = ledgersScenario.timeline;

test.each([
  ['longest-chain', 'nakamoto.confirmations', 2, 26, 'confirmed conflict mined read reorg'],
  [
    'bft',
    'tendermint.byzantine',
    ['mumbai-1'],
    13,
    'decided equivocated locked next-round proposed',
  ],
] as const)(
  'mode %s reproduces its golden trace, which includes every kind of event in its protocol',
  async (mode, field, value, healsAt, kinds) => {
    const timeline = [
      cut!,
      pay(11 * SECOND, 'kabir', 400),
      pay(11 * SECOND, 'divya', 300),
      { ...heal!, at: healsAt * SECOND },
      check(healsAt * SECOND + ms(3000), 'kabir'),
    ];
    const scenario = { ...ledgersScenario, clients: ledgersScenario.clients.slice(0, 2), timeline };
    const settings = [
      { path: 'services.main.mode', value: mode },
      { path: `services.main.${field}`, value },
    ];
    const run = createSimulation(runOf({ scenario, settings, seed: 1 }), { notes: true });
    run.runUntil((healsAt + 4) * SECOND);
    const lines = run.notes.map(({ time, slot, note: { kind, ...facts } }) => {
      const said = Object.entries(facts).map((fact) => fact.join('='));
      return [time, ledgersScenario.hosts[slot]!.id, kind, ...said].join(' ');
    });
    await expect([...lines, run.traceHash(), ''].join('\n')).toMatchFileSnapshot(`./${mode}.txt`);
    const seen = new Set(run.notes.map(({ note }) => note.kind.replace('block-', '')));
    expect([...seen].toSorted().join(' ')).toBe(kinds);
  },
);
