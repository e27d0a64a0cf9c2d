// @everyday
import { describe, expect, test } from 'vitest';
import type { Intervention, Mode, Setting } from '../../../src/engine/internal.ts';
import { mumbai } from '../../../src/engine/scenario/library/mumbai.ts';
import { en } from '../../../src/ui/text/en.ts';
import { hiLatn } from '../../../src/ui/text/hi-latn.ts';
import { hi } from '../../../src/ui/text/hi.ts';
import { DEFAULT_PREFERENCES } from '../../../src/app/persistence/saved.ts';
import { initialState } from '../../../src/app/run/initial.ts';
import { currentCaption, captionOfRun } from '../../../src/ui/wording/run-caption.ts';
import { summarizeRun } from '../../../src/worker/run/summary.ts';
import {
  ISLAND,
  blockage,
  ms,
  outage,
  partition,
  pay,
  runOf,
  simulated,
  simulationOf,
} from '../../engine/runs.ts';
import { numbersIn } from '../../on-screen.ts';
import { CHARACTERS } from '../../limits.ts';

/** Plays Mumbai under light traffic. The result gives the caption at each of a series of times, in milliseconds. */
function play(
  mode: Mode,
  interventions: Intervention[],
  fields: Record<string, string | number> = {},
) {
  const settings = Object.entries(fields).map(([field, value]) => ({
    path: field === 'replicas' ? field : `services.main.${field}`,
    value,
  }));
  const run = runOf({
    mode,
    settings: [{ path: 'traffic', value: 'light' }, ...settings],
    interventions: interventions.toSorted((a, b) => a.at - b.at),
  });
  const simulation = simulationOf(run);
  return (at: number, showWholeRun = false) => {
    simulation.runUntil(ms(at));
    const { scenario, now: playhead } = simulation;
    const summary = summarizeRun(simulation);
    const state = { scenario, run, mode, summary, playhead, lock: 'none', showWholeRun } as const;
    for (const words of [en, hiLatn, hi]) {
      const [headline, line] = captionOfRun(words, state);
      expect(headline.length, headline).toBeLessThanOrEqual(CHARACTERS.headline);
      expect(line.length, line).toBeLessThanOrEqual(CHARACTERS.captionLine);
    }
    const [headline, line] = captionOfRun(en, state);
    return { headline, line, slice: summary, outcomes: summary.outcomes };
  };
}

const FROM = ms(5000);
const TO = ms(12_000);
const PARTITION = partition(ISLAND, FROM, TO);
const ONE_WAY = blockage(
  ['nariman-point', 'bkc', 'andheri', 'vashi'].map((to) => ['worli', to]),
  FROM,
  TO,
);
const bothPay = (at: number) => [pay(ms(at), 'asha', 400), pay(ms(at), 'ravi', 300)];

test.each([
  ['cp', '17 customers, one wallet, 5 replicas.'],
  ['tunable', '17 customers, one wallet, 5 replicas.'],
  ['ap', 'Replication lag causes stale reads.'],
] as const)('with nothing cut, the headline under %s is “%s”', (mode, expected) => {
  const { headline, outcomes } = play(mode, [])(8000);
  expect([headline, outcomes.staleRead > 0]).toEqual([expected, mode === 'ap']);
});

describe.each([
  [
    'a partition',
    PARTITION,
    {
      cp: 'Only the majority answers.',
      ap: 'One wallet, two balances.',
      tunable: 'Only the north reads and pays.',
    },
    'partition',
  ],
  ['the leader’s crash', outage('bkc', FROM, TO), 'One replica failed; the rest go on.', 'crash'],
  ['a one-way fault', ONE_WAY, 'Messages get through one way.', 'fault'],
])('%s', (_, interventions, during, name) => {
  test.each(['cp', 'ap', 'tunable'] as const)(
    'is named under %s, and after the repair so is its cost',
    (mode) => {
      const at = play(mode, interventions);
      expect(at(11_000).headline).toBe(typeof during === 'string' ? during : during[mode]);
      const { headline, line, outcomes } = at(16_000);
      const { lostWrite, availability } = outcomes;
      const unanswered = availability.closed - availability.answered;
      const wrong =
        lostWrite > 0
          ? `Repaired, but ${lostWrite} payment`
          : `Repaired. ${outcomes.anomalies} answer`;
      expect(headline).toContain(mode === 'ap' ? wrong : 'No answer was wrong.');
      if (mode === 'ap') return;
      const [share, ...counts] = numbersIn(line);
      expect(line).toMatch(`During the ${name}: `);
      expect(share).toBe(Math.round((100 * availability.answered) / availability.closed));
      expect(counts.reduce((sum, n) => sum + n)).toBe(unanswered + outcomes.down);
    },
  );
});

test('after a repair, the headline also counts a payment from before the cut that is lost', () => {
  const late = [pay(FROM - ms(5), 'asha', 400), pay(TO - ms(5), 'ravi', 300)];
  const { headline, outcomes } = play('ap', [...PARTITION, ...late])(16_000);
  expect(numbersIn(headline)).toEqual([outcomes.lostWrite + 1]);
});

test('after a crash, the caption counts the requests that went to the crashed replica', () => {
  const { line, outcomes } = play('cp', outage('bkc', FROM, TO))(16_000);
  expect(line).toContain(`${outcomes.down} more requests went to a replica that was down.`);
});

test.each<['disk' | 'skew', Intervention]>([
  ['disk', { kind: 'set', at: FROM, path: 'hosts.worli.disk', value: ms(500) }],
  ['skew', { kind: 'skew', at: FROM, host: 'worli', offset: ms(500) }],
])('a fault of a working host is named while it lasts: %s', (fault, intervention) => {
  const at = play('cp', [intervention]);
  expect(at(7000).headline).toBe(en.headline[fault]);
});

test.each([
  ['ap', en.caption.suspected],
  ['tunable', 'Worli has no quorum.'],
  ['cp', 'Worli is cut off from the leader.'],
] as const)('under %s, a replica that cannot send means: %s', (mode, effect) => {
  expect(play(mode, ONE_WAY)(8000).line).toBe(`Worli cannot send. ${effect}`);
});

test('the headline speaks of two balances only once the sides differ', () => {
  const at = play('ap', PARTITION);
  expect([at(5400).headline, at(5600).headline]).toEqual([
    en.headline.partition,
    'One wallet, two balances.',
  ]);
});

test('the user’s own payments are quoted before the background’s', () => {
  const at = play('ap', [...PARTITION, pay(ms(8000), 'asha', 5000), pay(ms(9000), 'ravi', 5000)]);
  expect(at(8500).line).toMatch(/^Asha’s ₹5,000 was paid from ₹8,9\d\d, a balance that missed/);
  expect(at(9500).line).toMatch(/^2 × ₹5,000 was paid from ₹8,9\d\d\./);
});

test('a race at QUORUM is quoted only while it is in the window', () => {
  const at = play('tunable', [...bothPay(3000), ...PARTITION, ...bothPay(15_000)]);
  const race = {
    headline: 'A quorum is not a lock.',
    line: expect.stringMatching(/^Lost update: .*(Asha|Ravi)/) as string,
  };
  expect(at(4000)).toMatchObject(race);
  expect(at(8000).line).not.toMatch(/Asha|Ravi|lock/);
  // The lost payment is still on screen, so the headline must not say that no answer was wrong.
  expect(at(16_000).headline).toBe(en.headline.repaired);
  expect(at(16_000, true)).toMatchObject(race);
});

test('timeouts at SERIAL are put down to contention, and plain reads end it', () => {
  expect(play('tunable', [], { read: 'SERIAL', write: 'SERIAL' })(6000).line).toBe(
    en.caption.contendedReads,
  );
  expect(play('tunable', [], { write: 'SERIAL' })(6000).headline).toBe(
    '17 customers, one wallet, 5 replicas.',
  );
});

test('crashes count against a side’s quorum', () => {
  const interventions = [...PARTITION, ...outage('vashi', FROM, TO)];
  expect(play('tunable', interventions)(8000).headline).toBe(en.headline.nobody);
  expect(play('tunable', interventions, { read: 1 })(8000).headline).toBe(en.headline.onlyReads);
  expect(play('tunable', PARTITION, { read: 1 })(8000).headline).toBe(
    'The south reads, but cannot pay.',
  );
});

test('a side whose only replica has crashed is not said to lack a quorum', () => {
  const interventions = [
    ...partition([...ISLAND, 'western-line', 'airoli'], FROM, TO),
    ...outage('andheri', FROM, TO),
  ];
  expect(play('tunable', interventions, { read: 2, write: 1 })(8000).headline).toBe(
    en.headline.balances({ balanceCount: 2 }),
  );
});

const crash = (host: string) => outage(host, FROM, TO);

test.each<[string, Intervention[], Record<string, number>]>([
  [
    'No side can answer. Network partition. Vashi has crashed. No side has the 3 of 5 that a majority needs.',
    [...PARTITION, ...crash('vashi')],
    {},
  ],
  [
    'Nobody is answered. Vashi has crashed. BKC is paused. Worli cannot send. Only 2 hear each other. A majority needs 3 of 5.',
    [{ kind: 'pause', at: FROM, host: 'bkc' }, ...crash('vashi'), ...ONE_WAY],
    {},
  ],
  [
    'Several faults at once. Worli has a slow disk. Vashi has a wrong clock.',
    [
      { kind: 'set', at: FROM, path: 'hosts.worli.disk', value: ms(50) },
      { kind: 'skew', at: FROM, host: 'vashi', offset: ms(500) },
    ],
    {},
  ],
  [
    'Clients are cut off. They cannot reach the only replica. This is no CAP trade-off: no mode could answer them.',
    PARTITION,
    { replicas: 1 },
  ],
  [
    'Too few replicas to answer. Andheri is out of action: 1 of 2 replicas works, too few to decide. A majority needs 2 of 2.',
    crash('andheri'),
    { replicas: 2 },
  ],
  [
    'No side can answer. Network partition. No side has a majority, 3 of 4, so every side must refuse.',
    PARTITION,
    { replicas: 4 },
  ],
])('the caption names every cause: %s', (expected, interventions, fields) => {
  const { headline, line } = play('cp', interventions, fields)(11_000);
  expect(`${headline} ${line}`).toBe(expected);
});

test('an election is told in order: the lost leader, the timeout, the votes, the new leader', () => {
  const at = play('cp', outage('bkc', FROM, TO));
  const told = new Set(Array.from({ length: 100 }, (_, step) => at(5000 + 10 * step).headline));
  expect([...told].join(' ')).toMatch(
    /^The leader is out of action\. The election timeout has fired\. .* for votes\. Nariman Point is the new leader\.$/,
  );
  expect(told).toContain(en.headline.rivals);
  expect(at(6000).slice.leader).toBe('nariman-point');
});

test('a heartbeat that is slower than the election timeout is pointed out', () => {
  expect(play('cp', [], { 'raft.heartbeat': ms(500) })(3000).headline).toBe(
    en.headline.rareHeartbeats,
  );
});

function captionsOf(settings: Setting[], ...times: number[]) {
  const interventions = [...PARTITION, ...bothPay(9000)].toSorted((a, b) => a.at - b.at);
  const run = runOf({ mode: 'ap', settings, interventions });
  const simulation = simulationOf(run);
  const state = { ...initialState(DEFAULT_PREFERENCES, false), scenario: simulation.scenario, run };
  return times.map(ms).map((playhead) => {
    simulation.runUntil(playhead);
    return currentCaption(en, {
      ...state,
      mode: 'ap',
      playhead,
      summary: summarizeRun(simulation),
    });
  });
}

test('traffic on other wallets is named as the reason why the boards agree', () => {
  expect(captionsOf([{ path: 'crowd.size', value: 12 }], 8000)[0]!.secondLine).toBe(
    en.caption.otherWallets,
  );
});

test('data that is not money gets one sentence, which does not speak of money', () => {
  const seats = Object.entries({ kind: 'counter', unit: 'seats' }).map(([field, value]) => ({
    path: `services.main.keys.wallet.${field}`,
    value,
  }));
  for (const { main, secondLine } of captionsOf(
    [{ path: 'traffic', value: 'light' }, ...seats],
    4000,
    10_000,
    16_000,
  )) {
    expect(secondLine).toBeNull();
    expect(main).not.toMatch(/₹|wallet|balance|pa(y|id)/i);
  }
});

test.each([
  [
    1,
    2,
    'One wallet, two balances.',
    'every side has enough replicas to read (R 1) and to write (W 2).',
  ],
  [
    1,
    3,
    'The south reads, but cannot pay.',
    'the south has 2 replicas, enough to read (R 1) but too few to write (W 3).',
  ],
  [
    2,
    4,
    'Reads go on; payments stop.',
    'a side has 2 or 3 replicas, enough to read (R 2) but too few to write (W 4).',
  ],
  [
    3,
    2,
    'The south cannot read, so cannot pay.',
    'the south has 2 replicas, too few to read (R 3), and a payment reads first.',
  ],
  [
    3,
    3,
    'Only the north reads and pays.',
    'the south has 2 replicas, too few to read (R 3) or to write (W 3).',
  ],
  [
    3,
    4,
    'Only the north reads; nobody pays.',
    'the north has 3 replicas, enough to read (R 3) but too few to write (W 4).',
  ],
  [
    4,
    2,
    'No side can answer.',
    'a side has 2 or 3 replicas, too few to read (R 4), and a payment reads first.',
  ],
])(
  'with R %i and W %i, on sides of two and three, the caption is “%s”',
  (read, write, ...wanted) => {
    const { headline, line } = play('tunable', PARTITION, { read, write })(7000);
    expect([headline, line.replaceAll('\u00a0', ' ')]).toEqual([
      wanted[0],
      `Network partition: ${wanted[1]}`,
    ]);
  },
);

test('a machine outside the service does not speak for its side', () => {
  const hosts = ['worli', 'bkc', 'andheri', 'vashi'];
  const main = { ...mumbai.services['main']!, hosts };
  const scenario = { ...mumbai, clients: [], services: { main } };
  const simulation = simulated(
    runOf({ scenario, mode: 'tunable', interventions: PARTITION }),
    ms(7000),
  );
  const { run } = simulation;
  const summary = summarizeRun(simulation);
  const state = { run, summary, scenario: simulation.scenario, mode: 'tunable', lock: 'none' };
  expect(captionOfRun(en, state)[0]).toBe('Only the north reads and pays.');
});

test('a crashed machine that stores nothing is not called a replica', () => {
  const { headline, line } = play('tunable', outage('vashi', FROM, TO), { 'dynamo.n': 2 })(9000);
  expect(headline).toBe(en.headline.fewReplicas);
  expect(line).toMatch(/^Vashi has crashed. Only .* have the data/);
});

test('no election is announced while the heartbeats of a leader that cannot receive still arrive', () => {
  const pairs = ['nariman-point', 'worli', 'andheri', 'vashi'].map((from) => [from, 'bkc']);
  const lead = { kind: 'transfer', at: ms(2000), service: 'main', host: 'bkc' };
  const { line } = play('cp', [lead, ...blockage(pairs, FROM, TO)], { 'raft.checkQuorum': false })(
    6500,
  );
  expect(line).toBe('BKC cannot receive. BKC has no quorum.');
});

test('reads are not said to go on once a slow cable has become too slow for them', () => {
  const slow = (at: number, by: number) => ({
    kind: 'set',
    at: ms(at),
    path: 'fibres.coast-road.extra',
    value: ms(by),
  });
  const aroundBkc = ['mahim-causeway', 'dadar-sion-rail', 'western-line', 'sion-panvel-bridge'];
  const at = play(
    'tunable',
    [
      slow(2000, 100),
      ...partition(aroundBkc, ms(3000), ms(20_000)),
      slow(8000, 800),
      slow(13_050, 900),
    ],
    { replicas: '1+1+2+0+2', read: 4, write: 6 },
  );
  expect(at(7900).headline).toBe(en.headline.onlyReads);
  for (const time of [13_000, 14_000]) expect(at(time).headline).toBe(en.headline.nobodyAnswered);
});
