import { expect, test } from 'vitest';
import { builtIn } from '../../../src/engine/internal.ts';
import type { Intervention, Mode, Run } from '../../../src/engine/internal.ts';
import { initialSummary } from '../../../src/engine/summary/initial.ts';
import { comparisonHeadline } from '../../../src/playground/compare/headline.ts';
import { loadCompareMessages } from '../../../src/ui/live/compare/text/load.ts';
import { loadWords } from '../../../src/ui/text/load.ts';
import { summarizeRun } from '../../../src/worker/run/summary.ts';
import { ISLAND, pay, simulated, SECOND } from '../../engine/runs.ts';
import { runOf } from '../../ui/shell/runs.ts';

type System = Parameters<typeof comparisonHeadline>[2][number];

const CUT: Intervention = { kind: 'cut', at: 3 * SECOND, fibres: ISLAND };

function played(modes: readonly Mode[], seconds: number, changes: Partial<Run>): System[] {
  return modes.map((mode) => {
    const run = runOf({ mode, ...changes });
    const simulation = simulated(run, seconds * SECOND);
    const summary = summarizeRun(simulation);
    return {
      run,
      scenario: simulation.scenario,
      mode,
      summary,
      showWholeRun: false,
      seekStatus: null,
      fatalError: null,
    };
  });
}

async function headline(systems: readonly System[], language: 'en' | 'hi' | 'hi-Latn' = 'en') {
  const text = comparisonHeadline(
    { words: await loadWords(language) },
    await loadCompareMessages(language),
    systems,
  );
  return text?.replaceAll('\u00a0', ' ') ?? null;
}

const REPAIR: Intervention = { kind: 'heal', at: 9 * SECOND, fibres: ISLAND };
const BOTH_SIDES = [CUT, pay(6 * SECOND, 'asha', 400), pay(7 * SECOND, 'ravi', 300)];
const AT_ONCE = [pay(3 * SECOND, 'asha', 400), pay(3 * SECOND, 'ravi', 300)];
const READ = { kind: 'check', key: 'wallet' };
const WALLET = { scenario: 'mumbai' };

test.each([
  [
    'en',
    'Under CP, Asha was refused. Under AP, both paid, and each side misses the other’s payment.',
  ],
  [
    'hi-Latn',
    'CP mein Asha ko mana kiya gaya. AP mein dono ka payment hua, par ek taraf ko doosri taraf ke payment ki khabar nahi.',
  ],
  ['hi', 'CP में आशा को मना किया गया। AP में दोनों का पेमेंट हुआ, पर एक तरफ़ को दूसरी तरफ़ के पेमेंट की ख़बर नहीं।'],
] as const)(
  'during a partition, the headline says who was refused and who paid (%s)',
  async (language, text) => {
    const systems = played(['cp', 'ap'], 8, { ...WALLET, interventions: BOTH_SIDES });
    expect(await headline(systems, language)).toBe(text);
  },
);

test('after the repair, the headline says whose money was lost', async () => {
  const interventions = [...BOTH_SIDES, REPAIR];
  expect(await headline(played(['cp', 'ap'], 16, { ...WALLET, interventions }))).toBe(
    'Under CP, Asha was refused. Under AP, ₹400 paid by Asha was lost.',
  );
});

test('the payments that the headline calls lost add up to what the balance is wrong by', async () => {
  const settings = [{ path: 'traffic', value: 'round' }];
  const heal = { ...REPAIR, at: 14 * SECOND };
  const systems = played(['cp', 'ap'], 20, {
    ...WALLET,
    settings,
    interventions: [...BOTH_SIDES, heal],
  });
  const [, own, others] = /₹(\d+) paid by \w+ and ₹(\d+) by others/.exec(await headline(systems));
  const ap = simulated(systems[1]!.run, 20 * SECOND);
  expect(ap.held(0, 'wallet').data - systems[1]!.summary.snapshot.wallet.trueBalance.most).toBe(
    +own + +others,
  );
});

test('when both pay at once, the headline sets Tunable beside AP, and says why', async () => {
  const run = { ...WALLET, interventions: AT_ONCE };
  expect(await headline(played(['cp', 'ap'], 5, run))).toMatch(
    /^Under CP, Asha’s payment was declined for lack of money\. Under AP, both read the balance as ₹600,/,
  );
  // With traffic, the wallet has enough for both.
  const settings = [{ path: 'traffic', value: 'round' }];
  expect(await headline(played(['cp', 'ap', 'tunable'], 5, { ...run, settings }))).toBe(
    'Under CP, the payments took turns, and both count. Under AP and Tunable, both read the balance as ₹9,990, so one payment overwrote the other.',
  );
});

test('the headline does not say that everyone was answered while one side waits', async () => {
  // Raft's minority holds a request for a while, unless it has already missed its leader.
  const interventions = [
    CUT,
    { kind: 'invoke', at: 3.001 * SECOND, client: 'asha', request: READ },
    { kind: 'invoke', at: 3.002 * SECOND, client: 'ravi', request: READ },
  ];
  const systems = played(['cp', 'ap'], 3.12, { ...WALLET, interventions });
  expect(systems[0]!.summary.outcomes.hasWaitingSide).toBe(true);
  expect(await headline(systems)).toMatch(/^Under CP, some requests had to wait\./);
});

test('payments on one side of a partition are not said to miss each other', async () => {
  const fibres = builtIn('mumbai')!
    .fibres.filter(({ id }) => id.includes('vashi'))
    .map(({ id }) => id);
  const interventions = [{ ...CUT, fibres }, ...BOTH_SIDES.slice(1)];
  expect(await headline(played(['cp', 'ap'], 8, { ...WALLET, interventions }))).toMatch(
    /^Under CP and AP, everyone was answered\.$/,
  );
});

test('if the user has not paid, the headline tells of all requests in the window', async () => {
  const systems = played(['cp', 'ap'], 40, { scenario: 'mumbai-island-cut' });
  expect(await headline(systems)).toBe(
    'Under CP, requests in the south were refused or timed out. Under AP, everyone was answered, but some answers were wrong.',
  );
  expect(await headline([systems[0]!, systems[0]!])).toMatch(/^Under CP #1 and CP #2, requests /);
});

test('there is no comparison headline until every run has results that can be compared', async () => {
  const systems = played(['cp', 'ap'], 4, { interventions: [pay(2 * SECOND, 'asha', 100)] });
  const [cp, ap] = systems as [System, System];
  expect(await headline(systems)).not.toBeNull();
  expect(await headline([cp, { ...ap, summary: initialSummary(ap.scenario) }])).toBeNull();
  expect(await headline([cp, { ...ap, seekStatus: 'blank' }])).toBeNull();
  const scenario = structuredClone(cp.scenario);
  Object.values(scenario.services)[0]!.raft = { bug: 'vote-not-persisted' };
  expect(await headline([{ ...cp, scenario }, ap])).toBeNull();
});

test('the headline’s latencies name whom they leave out', async () => {
  const systems = played(['cp', 'ap'], 12, {
    scenario: 'india-five-cities',
    settings: [{ path: 'traffic', value: 'round' }],
    interventions: [{ kind: 'crash', at: 3 * SECOND, host: 'chennai' }],
  });
  expect(await headline(systems)).toMatch(/in about \d+.ms.*Latency: not counting Chennai/);
});
