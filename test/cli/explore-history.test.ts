import { expect, test } from 'vitest';
import { CLI_WORDS } from '../../src/cli/text/index.ts';
import { decodeLink } from '../../src/formats/link/link.ts';
import { linkFragmentForRun } from '../../src/formats/link/link-to.ts';
import { boardFromRun, boardVerdicts, firstVisitBoard } from '../../src/whiteboard/model.ts';
import { en as text } from '../../src/whiteboard/systems/text/en.ts';
import { command } from './command.ts';
import { scratchFolder } from './scratch.ts';

const SLOW = 120_000;
const { put } = scratchFolder();
const overwritten = () =>
  put('overwritten.txt', 'P1: W(x)a\nP2:       W(x)b\nP3:             R(x)a\n');

async function explored(...options: string[]) {
  const { code, stdout } = await command(['explore', overwritten(), ...options, '--json']);
  return { code, ...(JSON.parse(stdout) as { systems: { answer: string; link: string }[] }) };
}

test(
  'explore exits with 1 if a system can answer like a history, and links to its run',
  async () => {
    const { code, systems } = await explored();
    expect([code, ...systems.map(({ answer }) => answer)]).toEqual([
      1,
      'yes',
      'yes',
      'no',
      'no',
      'no',
    ]);
    const link = decodeLink(systems[0]!.link);
    if (!link.ok) throw new Error('the link cannot be read');
    expect(link.value.run.scenario).toMatchObject({ labels: { values: { x: { 1: 'a' } } } });
    expect(boardVerdicts(boardFromRun(link.value.run)!.board).requests.at(-1)!.read).toBe(1);
  },
  SLOW,
);

test.each([
  [[], { code: 0, verdict: 'none', systems: [{ basis: 'search' }] }],
  [['--states', '10'], { code: 3, verdict: 'unfinished', systems: [{ limit: 'states' }] }],
  [['--allow', 'slow-clock'], { code: 1, verdict: 'found', systems: [{ slowClock: 'ravi' }] }],
])(
  'explore asks one system about a history, with %j',
  async (options, report) => {
    expect(await explored('--system', 'quorum', ...options)).toMatchObject(report);
  },
  SLOW,
);

test(
  'explore prints a "no" with its assumptions',
  async () => {
    const { stdout } = await command(['explore', overwritten(), '--system', 'cp']);
    expect(stdout).toContain(`Raft: no (${text.guarantee})`);
    expect(stdout).toContain(text.assumptions);
  },
  SLOW,
);

test(
  'explore refuses a history that it cannot read or fit, and an option for the other kind of input',
  async () => {
    const { onlyForBoard, onlyForHistory } = CLI_WORDS.en.explore;
    const board = linkFragmentForRun({ run: firstVisitBoard().run, until: 0 })!;
    for (const [options, message] of [
      [[put('typo.txt', 'P1: W(x)a Q(x)a')], 'Line 1, column 11'],
      [[put('keys.txt', 'P1: W(a)1 W(b)1 W(c)1 W(d)1')], text.misfits.keys({ count: 4, limit: 3 })],
      [[overwritten(), '--allow', 'crash'], onlyForBoard({ option: '--allow crash' })],
      [[board, '--system', 'cp'], onlyForHistory({ option: '--system' })],
    ] as const) {
      const { code, stderr } = await command(['explore', ...options]);
      expect(code).toBe(2);
      expect(stderr).toContain(message);
    }
  },
  SLOW,
);
