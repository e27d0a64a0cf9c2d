import { beforeAll, expect, test } from 'vitest';
import { HandlerResultCache } from '../../../../src/engine/protocol/custom/event-cache.ts';
import { loadSandbox, getLoadedSandbox } from '../../../../src/engine/protocol/custom/load.ts';
import { customProtocolVoteCounts } from '../../../../src/worker/run/election.ts';
import { COURSE_RAFT, undeclared } from '../../../tools/model/challenge/planted-bugs.ts';
import { example, runOf, simulate } from './protocols.ts';

beforeAll(loadSandbox);

const NO_REQUESTS = 'function onRequest() {}\n';
const declaring = (body: string) => `${NO_REQUESTS}export function raftState(node) { ${body} }`;
const problemOf = (source: string) => {
  try {
    return void simulate(runOf(source), 1);
  } catch (error) {
    return error.problem;
  }
};

const RESTART = [
  { kind: 'crash', at: 2_000_000, host: 'bkc' },
  { kind: 'restart', at: 2_500_000, host: 'bkc' },
] as const;

test.each([
  ['gossip', 'ae0bd2adb401219d'],
  ['primary-backup', 'ed1cd69fbb1153bd'],
  ['abd', '341c07c6f9b5c2c6'],
  ['raft', '95f6a06da6ee5284'],
])('%s.js has the trace hash of release 1b45c7b0a, also from the cache', (name, hash) => {
  const hashOf = () =>
    simulate(runOf(example(name), { interventions: [...RESTART] }), 4).traceHash();
  const cache = new HandlerResultCache();
  expect(getLoadedSandbox().using({ cache }, hashOf)).toBe(hash);
  const { misses } = cache;
  expect(getLoadedSandbox().using({ cache }, hashOf)).toBe(hash);
  expect(cache.misses).toBe(misses);
});

test('a cached event that reads the clock is not repeated with an old time', () => {
  const source = `${NO_REQUESTS}function onStart(node) { node.setTimer('t', 100); }
    function onTimer(node) { node.log(node.now); node.setTimer('t', 100); }`;
  const { printed } = getLoadedSandbox().using({ cache: new HandlerResultCache() }, () =>
    simulate(runOf(source), 0.35).inside(0),
  );
  expect(printed.map(({ text }) => text)).toEqual(['100', '200', '300']);
});

test('a limit that a cached event passes is reported at its line', () => {
  const source = `${NO_REQUESTS}function onStart(node) { node.send(node.id, 1); }
    function onMessage(node) {
      node.send(node.id, 1);
    }`;
  expect(
    getLoadedSandbox().using({ cache: new HandlerResultCache() }, () => problemOf(source)),
  ).toMatchObject({
    cause: 'message-storm',
    line: 4,
  });
});

test('a Set and a Map survive in state, on disk, in the list and in a message', () => {
  const source = `${NO_REQUESTS}function onStart(node) {
      node.state.set = new Set([1]);
      node.disk.map = new Map([[2, new Set(['a'])]]);
      node.list.push({ set: new Set([3]) });
      node.send(node.id, new Map([[4, 5]]));
    }
    function onMessage(node, _, map) {
      node.log(node.state.set.has(1), node.disk.map.get(2).has('a'), node.list.get(0).set.size, map.get(4));
    }`;
  expect(simulate(runOf(source), 0.5).inside(0).printed).toMatchObject([{ text: 'true true 1 5' }]);
});

test.each([
  'export function onRequest() {}\nexport const onStart = (node) => { node.state = 7; };',
  'function onRequest() {}\nfunction onStart(node) { node.state = 7; }\nexport { onRequest,\n onStart };',
])('handlers may be exported: %s', (source) => {
  expect(simulate(runOf(source), 0.1).inside(0).state).toBe('7');
});

test('a helper called raftState is never called unless it is exported', () => {
  const source = declaring("throw new Error('called');");
  expect(problemOf(source)).toMatchObject({ cause: 'exception', line: 2 });
  expect(problemOf(undeclared(source))).toBeUndefined();
});

test.each([
  ['return { role: "boss", term: 1 };', 'role = "boss"'],
  ['return { role: "leader" };', 'term = undefined'],
  ['return { role: "leader", term: 1, commitIndex: -1 };', 'commitIndex = -1'],
  ['return { role: "leader", term: 1, log: [null] };', 'log[0].term = undefined'],
  ['node.broadcast(1);', 'node.broadcast'],
])('the declaration "%s" is refused at its line', (body, detail) => {
  expect(problemOf(declaring(body))).toMatchObject({ cause: 'bad-declaration', detail, line: 2 });
});

test('what a declaration changes in the state is discarded', () => {
  const source = declaring('node.state.touched = true; return { role: "Follower", term: 0 };');
  const simulation = simulate(runOf(source), 0.1);
  expect(simulation.inside(0).state).toBe('{}');
  expect(simulation.facts(0).role).toBe('follower');
});

test('a declared Raft shows its candidate, and then its leader and committed log', () => {
  const simulation = simulate(runOf(COURSE_RAFT), 0.5);
  expect(customProtocolVoteCounts(simulation)).toEqual([]);
  while (customProtocolVoteCounts(simulation).length === 0)
    simulation.runUntil(simulation.nextAt());
  expect(customProtocolVoteCounts(simulation)).toMatchObject([{ votes: 1, need: 3 }]);
  simulation.runUntil(2_500_000);
  const leaders = simulation.replicas.filter(
    ({ slot }) => simulation.facts(slot).role === 'leader',
  );
  expect(leaders).toHaveLength(1);
  const [{ slot }] = leaders;
  const { log, committed } = simulation.writes.ofReplica(slot);
  expect(committed).toBeGreaterThan(0);
  expect(committed).toBe(simulation.facts(slot).commitIndex);
  expect(simulation.operation(log.entries[1].request.id)).toBeDefined();
  expect(customProtocolVoteCounts(simulate(runOf(undeclared(COURSE_RAFT)), 1))).toBeNull();
});
