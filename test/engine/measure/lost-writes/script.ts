/**
 * Plays a script of scripts/. A line that begins with `#` is a comment. A line that begins with a time, in seconds, is
 * an event; the others set the run up:
 *
 *   scenario NAME     a built-in scenario, `three-sites` (a, b, c), or `standbys` (a leads; b and c get its log late)
 *   blind writers     the scenario has a workload of blind writes, so what each client has seen is followed
 *   mode MODE, seed N, set PATH JSON
 *
 *   TIME CLIENT pays AMOUNT, TIME CLIENT sets AMOUNT, TIME CLIENT moves HOST
 *   TIME crash|restart|pause|resume|takeover HOST
 *   TIME cut FIBRES, TIME heal [FIBRES], TIME switch MODE
 *   TIME expect taken SUM; lost [AMOUNT CAUSE, ...]
 *
 * `taken` is what the first live replica's balance lacks. A lost write is named by its amount.
 */
import { readFileSync } from 'node:fs';
import type { Intervention, Run, Scenario, Simulation } from '../../../../src/library.ts';
import { SECOND, resolved, runOf, switchTo, update } from '../../runs.ts';
import { runOf as parsedRun, sites } from '../../protocol/raft/shipping-sites.ts';

export const SCRIPTS = new URL('scripts/', import.meta.url);

function scenarioNamed(name: string): Run['scenario'] {
  const raft = {
    'three-sites': {},
    standbys: { members: ['a'], shipEvery: { a: SECOND, b: SECOND } },
  }[name];
  if (!raft) return name;
  const scenario = sites(raft, []);
  const clients = ['a', 'b', 'a1', 'a2', 'a3'].map((id) => {
    const { workload: _, ...client } = scenario.clients.find(({ host }) => host === id[0])!;
    return { ...client, id, key: 'x' };
  });
  return parsedRun({ ...scenario, duration: 30 * SECOND, clients }).scenario;
}

/** Adds a client whose workload begins only after the script's end. */
function withBlindWriter(scenario: Scenario): Run['scenario'] {
  const [client] = sites({}, []).clients;
  const workload = { ...client.workload, blind: true, start: 29 * SECOND, end: 30 * SECOND };
  return parsedRun({ ...scenario, clients: [...scenario.clients, { ...client, workload }] })
    .scenario;
}

function eventOf(at: number, [first, second, ...rest]: string[], run: Run): Intervention {
  const { fibres, clients } = resolved(run);
  const key = clients.find(({ id }) => id === first)?.key ?? 'wallet';
  const amount = Number(rest[0]);
  if (second === 'pays') return update(at, first, key, { kind: 'pay', amount });
  if (second === 'sets') return update(at, first, key, { kind: 'set', amount });
  if (second === 'moves') return { kind: 'move', at, client: first, host: rest[0] };
  if (first === 'switch') return switchTo(second, at);
  if (first === 'takeover') return { kind: first, at, service: 'main', host: second };
  if (first === 'cut' || first === 'heal')
    return { kind: first, at, fibres: second ? [second, ...rest] : fibres.map(({ id }) => id) };
  return { kind: first, at, host: second };
}

export function readScript(name: string): { run: Run; expected: [at: number, text: string][] } {
  const lines = readFileSync(new URL(name, SCRIPTS), 'utf8').split(/\r?\n/);
  const run = runOf({ seed: 1 });
  const expected: [number, string][] = [];
  for (const line of lines.filter((one) => one !== '' && !one.startsWith('#'))) {
    const [word, ...words] = line.trim().split(/ +/);
    const at = Math.round(Number(word) * SECOND);
    if (word === 'scenario') run.scenario = scenarioNamed(words[0]);
    else if (word === 'blind') run.scenario = withBlindWriter(run.scenario);
    else if (word === 'mode') run.mode = words[0];
    else if (word === 'seed') run.seed = Number(words[0]);
    else if (word === 'set') run.settings.push({ path: words[0], value: JSON.parse(words[1]) });
    else if (Number.isNaN(at)) throw new Error(`${name}: cannot read "${line}"`);
    else if (words[0] === 'expect') expected.push([at, words.slice(1).join(' ')]);
    else run.interventions.push(eventOf(at, words, run));
  }
  return { run, expected };
}

/** The state of a run, in the words of an `expect` line. */
export function stateOf(simulation: Simulation): string {
  const { key } = simulation.history[0]!.op;
  const { slot } = simulation.replicas.find(({ up }) => up)!;
  const taken = simulation.initialContent('main', key).data! - simulation.held(slot, key)!.data!;
  const lost = simulation.measures().lostWrites.map(({ version, cause }) => {
    const { op } = simulation.operation(version)!;
    return { amount: op.f === 'write' ? op.data : op.change.amount, cause };
  });
  const listed = lost
    .toSorted((a, b) => a.amount - b.amount)
    .map((one) => `${one.amount} ${one.cause}`);
  return `taken ${taken}; lost ${listed.join(', ') || 'nothing'}`;
}
