import { beforeAll, expect, test } from 'vitest';
import { ProtocolError } from '../../../../src/engine/internal.ts';
import type { Run, CustomInspection } from '../../../../src/engine/internal.ts';
import { loadSandbox } from '../../../../src/engine/protocol/custom/load.ts';
import { example, runOf, simulate } from './protocols.ts';

const gossipHash = () => simulate(runOf(example('gossip')), 1.2).traceHash();
let hashBefore = '';
beforeAll(async () => {
  await loadSandbox();
  hashBefore = gossipHash();
});

function problemOf(source: string) {
  try {
    simulate(runOf(source), 5);
  } catch (error) {
    if (error instanceof ProtocolError) return error.problem;
    throw error;
  }
  return null;
}

const inspect = (source: string, run: Partial<Run> = {}, slot = 0) =>
  simulate(runOf(`function onRequest() {}\n${source}`, run), 0.9).inside(slot) as CustomInspection;

/** The code is on line 3, in a handler that begins on line 2. */
const inHandler = (code: string) =>
  `const LIST = [], MAP = new Map(), COUNTS = { n: 0 }; class Entry {}\nfunction onRequest(node, request) {\n${code}\n}`;

test.each<[string, string, number?]>([
  ['while (true) {}', 'endless-loop', 2],
  ['for (;;) try { node.get(request.key); } catch {}', 'endless-loop'],
  ['Array(2 ** 32 - 1).includes(1);', 'endless-loop', 2],
  ["for (;;) 'x'.repeat(1e6);", 'endless-loop', 2],
  ["/(a+)+$/.test('a'.repeat(50) + 'b');", 'endless-loop'],
  ...['for (let i = 0; i < 5e5; i++);', "'xy'.repeat(2e6);"].map((work): [string, string] => [
    `onTimer(node); } function onTimer(node) { if (node.id) return; node.setTimer('t', 1); ${work}`,
    'too-much-work',
  ]),
  ['onRequest(node, request);', 'recursion'],
  ['const f = () => [1].map(f); f();', 'recursion'],
  ['const all = []; for (;;) all.push(Array(1e5).fill(1));', 'memory', 0],
  ['let all = {}; for (;;) all = { all, more: [all] };', 'memory', 0],
  ["let text = 'x'; for (;;) text += text;", 'memory', 0],
  ['if (true {', 'syntax'],
  ['}); (() => {', 'syntax'],
  ['request.missing.field;', 'exception'],
  ['const fixed = 1; node.log(fixed); fixed = 2;', 'exception'],
  ['LIST.push(1);', 'shared-variable'],
  ['MAP.set(1, 1);', 'shared-variable'],
  ['COUNTS.n++;', 'shared-variable'],
  ['onRequest.cache = 1;', 'shared-variable'],
  ['node.cache = 1;', 'shared-variable'],
  ['globalThis.cache = 1;', 'shared-variable'],
  ['Object.prototype.cache = 1;', 'shared-variable'],
  ['Object.getPrototypeOf([].values()).cache = 1;', 'shared-variable'],
  ['Date.now();', 'unavailable'],
  ['(async () => {})();', 'unavailable'],
  ["import('other');", 'unavailable'],
  ['node.state.pattern = /a/;', 'not-json'],
  ['node.state.count++;', 'not-json'],
  ['node.state.entry = new Entry();', 'not-json'],
  ['node.broadcast({ then() {} });', 'not-json'],
  ["node.state.text = 'x'.repeat(65000);", 'too-large', 2],
  ["node.broadcast('x'.repeat(129000));", 'too-large'],
  ["for (;;) node.list.push('x'.repeat(100000));", 'too-large'],
  ["for (let i = 0; ; i++) node.setTimer('t' + i, 100);", 'too-many-timers'],
  ['node.send(5, {});', 'bad-argument'],
  ['node.send(5, {});\nrequest.missing.field;', 'bad-argument'],
  ["node.setTimer('soon');", 'bad-argument'],
  ['node.reply(request, 600);', 'bad-argument'],
  ["node.put({ ...node.get('wallet-1'), key: 'wallet-2' });", 'bad-argument'],
  ['node.refuse({ ...request, id: 1 });', 'bad-argument'],
  ['node.broadcast({});', 'no-handler', 0],
  [
    'node.broadcast(request); } function onMessage(node, _, request) { node.refuse(request);',
    'wrong-replica',
  ],
  ['node.broadcast(1); } function onMessage(node) { node.broadcast(1);', 'message-storm'],
  ['node.send(node.id, 1); } function onMessage(node) { node.send(node.id, 1);', 'message-storm'],
])('%s stops with %s, and leaves the sandbox as it was', (code, cause, line = 3) => {
  expect(problemOf(inHandler(code))).toMatchObject({ cause, ...(line > 0 && { line }) });
  expect(gossipHash()).toBe(hashBefore);
});

test('a top-level variable is refused before the code runs', () => {
  expect(problemOf('\r\nlet { balance } = {};')).toEqual({
    cause: 'shared-variable',
    detail: 'let balance',
    line: 2,
  });
});

test('a variable hidden in a closure reaches no other replica', () => {
  const source =
    'const next = ((n) => () => ++n)(0); const onStart = (node) => { node.state = next(); };';
  expect(inspect(source, {}, 4).state).toBe('1');
});

test('the globals are those of the language, without a clock, network, storage or files', () => {
  const { state } = inspect(
    'function onStart(node) { node.state = Object.getOwnPropertyNames(globalThis).sort().join(" "); }',
  );
  expect(JSON.parse(state)).toBe(
    'Array BigInt Boolean Error Infinity JSON Map Math NaN Number Object RangeError ReferenceError Reflect RegExp Set String Symbol SyntaxError TypeError console globalThis isFinite isNaN parseFloat parseInt undefined',
  );
});

test('a handler may take a million steps, and recurse 200 deep', () => {
  const source = `const depth = (n) => n && 1 + depth(n - 1);
    function onStart(node) { let sum = 0; if (node.id === 0) for (let i = 0; i < 5e5; i++) sum++; node.state = [sum, depth(200)]; }`;
  expect(inspect(source).state).toBe('[500000,200]');
});

test('a crash keeps the disk and the list, beyond a snapshot, and clears state and timers', () => {
  const source = `function onStart(node) { if (!node.disk.count) { node.setTimer('a/b', 1); node.setTimer('late', 800); } }
    function onTimer(node, name) {
      node.state.name = name;
      node.disk.count = node.list.push(node.list.length, 'dropped') - 1;
      node.list.truncate(node.disk.count);
      if (node.disk.count < 300) node.setTimer(name, 1);
    }`;
  const host = 'nariman-point';
  const replica = inspect(source, {
    interventions: [
      { kind: 'crash', at: 500_000, host },
      { kind: 'restart', at: 600_000, host },
    ],
  });
  expect(replica).toMatchObject({
    state: '{}',
    disk: '{"count":300}',
    listLength: 300,
    timers: '[]',
  });
  expect(replica.lastEntries.at(-1)).toBe('299');
});

test('a timer can be restarted and cancelled, and the log keeps text as it is', () => {
  const { printed } =
    inspect(`function onStart(node) { node.setTimer('a', 5); node.setTimer('a', 9); node.setTimer('b', 5); node.cancelTimer('b'); }
    function onTimer(node, name) { console.log(name, '<b>नमस्ते\\n', { n: 1 }); }`);
  expect(printed).toEqual([{ now: 9, text: 'a <b>नमस्ते\n {"n":1}' }]);
});

test('random numbers depend on the seed and the replica, and on nothing else', () => {
  const draw = (seed: number, slot: number): number[] =>
    JSON.parse(
      inspect(
        'function onStart(node) { node.state = [node.random(), Math.random()]; }',
        { seed },
        slot,
      ).state,
    );
  expect(draw(1, 0)).toEqual(draw(1, 0));
  expect(new Set([...draw(1, 0), ...draw(2, 0), ...draw(1, 1)]).size).toBe(6);
});
