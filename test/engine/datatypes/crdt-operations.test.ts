import { expect, test } from 'vitest';
import { countInvariantBreaches, parseRun, parseScenario } from '../../../src/engine/internal.ts';
import type {
  Change,
  Intervention,
  Mode,
  OverwriteRequest,
  Run,
  Scenario,
  Simulation,
} from '../../../src/engine/internal.ts';
import { countMissingCrdtUpdates } from '../../../src/engine/money/missing.ts';
import { MERGING_SYSTEM } from '../../../src/course/content/systems/merging/index.ts';
import { decodeLink, encodeLink } from '../../../src/formats/link/link.ts';
import { judgeRecord, verdictOfRecord } from '../../../src/tools/histories/formats/check.ts';
import { serializeRunHistories } from '../../../src/formats/history/run-histories.ts';
import { read } from '../../tools/histories/formats/history-files.ts';
import { ms, partition, runOf, simulated, switchTo, update } from '../runs.ts';

const merging = MERGING_SYSTEM.scenario;
const friends: Scenario = {
  ...merging,
  strategies: {},
  services: { shared: merging.services['shared']! },
  clients: merging.clients.filter(({ service }) => service === 'shared'),
};
const CUT = merging.cuts[0]!.fibres;
const HOSTS = merging.services['shared']!.hosts;

const act = (
  at: number,
  client: string,
  key: 'list' | 'page',
  name: string,
  fields: Record<string, string | number>,
): Intervention => update(at, client, key, { kind: 'act', name, fields });

function shown(simulation: Simulation, key: string): (readonly string[])[] {
  return HOSTS.map((_, slot) => {
    const held = simulation.held(slot, key)!;
    return simulation.show('shared', key, held)!.items;
  });
}

const runWith = (scenario: Partial<Scenario>, interventions: Intervention[], mode?: Mode): Run =>
  runOf({ scenario: { ...friends, ...scenario }, ...(mode && { mode }), seed: 5, interventions });

const played = (
  scenario: Partial<Scenario>,
  until: number,
  interventions: Intervention[],
): Simulation => simulated(runWith(scenario, interventions), until);

const everywhere = (items: readonly string[]) => HOSTS.map(() => items);

test('in the CRDT system, the scripted list and text edits all succeed and converge after the partition heals', () => {
  const simulation = played({}, ms(44_000), []);
  expect(simulation.manualOperations.every(({ outcome }) => outcome === 'ok')).toBe(true);
  expect(shown(simulation, 'list')).toEqual(everywhere(['diyas', 'lamps']));
  expect(shown(simulation, 'page')).toEqual(everywhere(['Diwali: laddoos diyas flowers ']));
});

const WITHOUT_FAULTS = friends.timeline.filter(({ kind }) => kind === 'invoke');

test.each(['cp', 'tunable', 'ap'] as const)(
  'under %s without a partition, text edits converge with every word intact',
  (mode) => {
    const simulation = simulated(runWith({ timeline: WITHOUT_FAULTS }, [], mode), ms(44_000));
    const [page] = shown(simulation, 'page')[0]!;
    for (const word of ['Diwali: ', 'laddoos ', 'diyas ', 'flowers ']) expect(page).toContain(word);
    expect(shown(simulation, 'page')).toEqual(everywhere([page!]));
    expect(shown(simulation, 'list')).toEqual(everywhere(['diyas', 'lamps']));
  },
);

test('a client can read a list item at one replica and remove it at another, and the item stays removed after a heal', () => {
  const add = act(ms(11_000), 'meera', 'list', 'add', { item: 'rangoli' });
  const simulation = played({ timeline: [] }, ms(14_000), [
    { kind: 'cut', at: ms(10_000), fibres: CUT },
    add,
    { kind: 'move', at: ms(12_000), client: 'meera', host: 'delhi-1' },
    act(ms(13_000), 'meera', 'list', 'remove', { item: 'rangoli' }),
  ]);
  expect(shown(simulation, 'list')).toEqual([['rangoli'], [], []]);
  simulation.intervene({ kind: 'heal', at: ms(15_000), fibres: CUT });
  simulation.runUntil(ms(20_000));
  expect(shown(simulation, 'list')).toEqual(everywhere([]));
});

test('a removal from a text CRDT deletes the characters that the client saw, even after an insert has shifted them', () => {
  const simulation = played({ timeline: [] }, ms(5000), [
    act(ms(1000), 'kabir', 'page', 'write', { text: 'दीये and sweets\nlamps' }),
    { kind: 'invoke', at: ms(2000), client: 'meera', request: { kind: 'check', key: 'page' } },
    act(ms(3000), 'kabir', 'page', 'insert', { at: 0, text: 'For us: ' }),
    act(ms(4000), 'meera', 'page', 'remove', { at: 2, count: 4 }),
  ]);
  expect(shown(simulation, 'page')).toEqual(everywhere(['For us: दीये sweets', 'lamps']));
});

test('CRDT operations round-trip through a share link', () => {
  const interventions = [
    act(ms(1000), 'kabir', 'page', 'write', { text: 'दीये, 1' }),
    act(ms(2000), 'kabir', 'page', 'insert', { at: 0, text: '👩‍👩‍👧' }),
    act(ms(3000), 'lata', 'page', 'remove', { at: 1, count: 2 }),
    act(ms(4000), 'lata', 'list', 'remove', { item: 'lamps' }),
  ];
  const run = runWith({}, interventions);
  const link = encodeLink({ run, playhead: 0 });
  const read = link.ok ? decodeLink(link.value) : link;
  expect(read).toMatchObject({ ok: true, value: { run: { interventions } } });
  const refusedFor = (...given: Parameters<typeof act>) => {
    const parsed = parseRun(runWith({}, [act(...given)]));
    return parsed.ok
      ? null
      : [parsed.problem.kind, parsed.problem.path.replace(/^.*request\./, '')];
  };
  expect(refusedFor(1, 'lata', 'list', 'remove', { item: 'x' })).toBeNull();
  expect(refusedFor(1, 'lata', 'list', 'write', { text: 'x' })).toEqual([
    'out-of-range',
    'change.name',
  ]);
  expect(refusedFor(1, 'lata', 'list', 'add', {})).toEqual(['missing', 'change.fields.item']);
  expect(refusedFor(1, 'lata', 'list', 'add', { item: '' })).toEqual([
    'wrong-type',
    'change.fields.item',
  ]);
  expect(refusedFor(1, 'lata', 'page', 'remove', { at: 0, count: 0 })).toEqual([
    'out-of-range',
    'change.fields.count',
  ]);
  expect(refusedFor(1, 'lata', 'list', 'add', { item: 'x', by: 'y' })).toEqual([
    'unknown-field',
    'change.fields.by',
  ]);
  const pays = { kind: 'change', key: 'list', change: { kind: 'pay', amount: 5 } } as const;
  expect(parseRun(runWith({}, [{ kind: 'invoke', at: 1, client: 'lata', request: pays }])).ok).toBe(
    false,
  );
});

test('a CRDT counter converges but goes below zero when both sides of a partition sell the same stock', () => {
  const scenario: Scenario = {
    ...merging,
    services: { seats: merging.services['seats']! },
    clients: merging.clients.filter(({ service }) => service === 'seats'),
    timeline: partition(CUT, ms(10_000), ms(16_000)),
  };
  const simulation = played(scenario, ms(20_000), []);
  const measures = simulation.measures();
  const broken = (scenario.invariants ?? []).map(({ name }) => [
    name,
    countInvariantBreaches(name, measures, true, () => countMissingCrdtUpdates(simulation)),
  ]);
  expect(Object.fromEntries(broken)).toEqual({
    converged: 0,
    'same-knowledge-same-answer': 0,
    'nothing-lost': 0,
    'not-below-zero': 180,
  });
});

test('switching from AP to CP during a partition, and back, preserves all CRDT writes', () => {
  const to = (at: number, mode: Mode): Intervention => switchTo(mode, at, 'shared');
  const simulation = played({ timeline: [] }, ms(18_000), [
    act(ms(1000), 'meera', 'list', 'add', { item: 'diyas' }),
    { kind: 'cut', at: ms(5000), fibres: CUT },
    act(ms(6000), 'meera', 'list', 'remove', { item: 'diyas' }),
    act(ms(6000), 'kabir', 'list', 'add', { item: 'lamps' }),
    act(ms(6000), 'divya', 'page', 'write', { text: 'flowers ' }),
    act(ms(7000), 'kabir', 'page', 'write', { text: 'diyas ' }),
    // Switch to CP while all replicas are isolated: no request can succeed, but no write may be lost.
    to(ms(8000), 'cp'),
    { kind: 'heal', at: ms(12_000), fibres: CUT },
    act(ms(16_000), 'lata', 'list', 'add', { item: 'rangoli' }),
    act(ms(17_000), 'divya', 'page', 'write', { text: 'and sweets' }),
  ]);
  const LIST = everywhere(['lamps', 'rangoli']);
  const PAGE = everywhere(['diyas flowers and sweets']);
  expect([shown(simulation, 'list'), shown(simulation, 'page')]).toEqual([LIST, PAGE]);
  simulation.replay(to(ms(19_000), 'ap'));
  simulation.replay({ kind: 'cut', at: ms(19_500), fibres: CUT });
  simulation.replay(act(ms(20_000), 'kabir', 'list', 'remove', { item: 'lamps' }));
  simulation.replay(act(ms(20_000), 'meera', 'page', 'write', { text: '!' }));
  simulation.replay({ kind: 'heal', at: ms(21_000), fibres: CUT });
  simulation.runUntil(ms(26_000));
  expect(simulation.manualOperations.map(({ outcome }) => outcome)).toEqual(
    simulation.manualOperations.map(() => 'ok'),
  );
  expect(shown(simulation, 'list')).toEqual(everywhere(['rangoli']));
  expect(shown(simulation, 'page')).toEqual(everywhere(['diyas flowers and sweets!']));
  expect(simulation.measures()).toMatchObject({ agree: true, unlike: null });
});

test('an exported history marks CRDT keys as unchecked and still includes the registers', () => {
  const scenario: Partial<Scenario> = {
    services: {
      shared: { ...friends.services['shared']!, initial: { list: 0, page: 0, till: 5 } },
    },
    timeline: [],
  };
  const pays = { kind: 'change', key: 'till', change: { kind: 'pay', amount: 5 } } as const;
  const simulation = played(scenario, ms(4000), [
    act(ms(1000), 'meera', 'list', 'add', { item: 'diyas' }),
    { kind: 'invoke', at: ms(2000), client: 'kabir', request: pays },
    { kind: 'invoke', at: ms(3000), client: 'kabir', request: { kind: 'check', key: 'list' } },
  ]);
  for (const format of ['jsonl', 'edn'] as const) {
    const text = serializeRunHistories(simulation, format);
    expect(text).toContain('diyas');
    const judged = read(text).map((record) => judgeRecord(record));
    expect(
      judged.map(
        (one) =>
          one.kind === 'history' && [one.judgement.model, verdictOfRecord(one), one.unknownBecause],
      ),
    ).toEqual([
      [format === 'edn' ? 'rw-register' : 'update-register', 'ok', null],
      ['unchecked', 'unknown', null],
    ]);
  }
});

test('validation rejects a background workload that overwrites a CRDT or writes to a list', () => {
  const [buyer] = merging.clients.filter(({ service }) => service === 'seats');
  const refusedWith = (more: object, service = 'seats'): string | null => {
    const workload = { ...buyer!.workload!, ...more };
    const parsed = parseScenario({
      ...merging,
      clients: [{ ...buyer!, service, workload }],
      timeline: [],
    });
    return parsed.ok ? null : parsed.problem.path;
  };
  expect(refusedWith({})).toBeNull();
  expect(refusedWith({ blind: true })).toBe('clients.0.workload.blind');
  expect(refusedWith({ keys: ['list'] }, 'shared')).toBe('clients.0.workload.readShare');
  expect(refusedWith({ keys: ['list'], readShare: 1 }, 'shared')).toBeNull();
  const sets = { kind: 'change', key: 'seats', change: { kind: 'set', amount: 5 } } as const;
  const timeline = [{ kind: 'invoke', at: 1, client: buyer!.id, request: sets }];
  const parsed = parseScenario({ ...merging, timeline });
  expect(parsed.ok ? null : parsed.problem.path).toBe('timeline.0.request.change.kind');
});

test('each data type accepts only the merge rules and units that apply to it', () => {
  const refusal = (keys: object): readonly (string | undefined)[] | null => {
    const seats = { ...merging.services['seats']!, initial: { seats: 0 }, keys: { seats: keys } };
    const parsed = parseScenario({ ...merging, services: { ...merging.services, seats } });
    if (parsed.ok) return null;
    const { kind, path, parameters } = parsed.problem;
    const field = path.replace('services.seats.keys.seats.', '');
    return [kind, field, parameters[kind === 'contradicts' ? 'with' : 'expected']?.toString()];
  };
  const joins = (...expected: string[]) => ['out-of-range', 'join', expected.join(' | ')];
  const units = (...expected: string[]) => ['out-of-range', 'unit', expected.join(' | ')];
  expect(refusal({ kind: 'wallet', join: 'merge' })).toEqual(joins('last-writer'));
  expect(refusal({ kind: 'board', join: 'siblings' })).toEqual(joins('last-writer', 'greatest'));
  expect(refusal({ kind: 'counter', join: 'siblings' })).toEqual(joins('last-writer', 'merge'));
  const merge = 'merge';
  expect(refusal({ kind: 'counter', join: merge, unit: 'minutes' })).toEqual(
    units('likes', 'seats', 'pieces'),
  );
  expect(refusal({ kind: 'shares', join: merge, unit: 'platform' })).toEqual(
    units('likes', 'seats'),
  );
  expect(refusal({ kind: 'board', unit: 'seats' })).toEqual(units('minutes', 'platform', 'score'));
  const none = ['contradicts', 'unit', 'services.seats.keys.seats.kind'];
  for (const kind of ['wallet', 'set', 'text']) {
    expect(refusal({ kind, unit: 'likes' })).toEqual(none);
  }
  expect(refusal({ kind: 'counter', join: merge, unit: 'likes' })).toBeNull();
});

test('an intervention is accepted mid-run exactly when it would pass validation in a run file', () => {
  const simulation = played({ ...merging, timeline: [] }, ms(100), []);
  const asks = (client: string, key: string, change: OverwriteRequest | Change): Intervention =>
    update(ms(200), client, key, change);
  const item = (name: string) => ({ kind: 'act', name, fields: { item: 'diyas' } }) as const;
  const requests = [
    asks('sunita', 'likes', { kind: 'set', amount: 5 }),
    asks('sunita', 'likes', { kind: 'add', amount: 1 }),
    asks('meera', 'list', { kind: 'pay', amount: 5 }),
    asks('meera', 'list', item('burn')),
    asks('kabir', 'list', item('add')),
  ];
  const taken = requests.map((request) => simulation.intervene(request) === null);
  expect(taken).toEqual(
    requests.map((request) => parseRun({ ...simulation.run, interventions: [request] }).ok),
  );
  expect(taken).toEqual([false, true, false, false, true]);
  expect(parseRun(simulation.run).ok).toBe(true);
});
