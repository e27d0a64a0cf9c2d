import { describe, expect, test } from 'vitest';
import { INITIAL_VERSION_ID } from '../../../src/engine/internal.ts';
import type { LossReason, Run, Value } from '../../../src/engine/internal.ts';
import { buildRunViolationProof } from '../../../src/playground/inspect/why/proof/run-proof.ts';
import { evidenceContext, violationText } from '../../../src/ui/wording/evidence.ts';
import { MeasureHarness } from '../../engine/measure/harness.ts';
import { mumbai } from '../../../src/engine/scenario/library/mumbai.ts';
import {
  EN,
  HI,
  HI_LATN,
  check,
  ISLAND,
  ms,
  pay,
  runOf,
  violationProofs,
  simulated,
} from '../shell/runs.ts';
import type { ProofCatalogues } from '../shell/runs.ts';

/** The opening's run in AP mode: during a partition, two clients pay ₹400 and ₹300 from a shared balance of ₹500. */
const openingRun: Run = runOf({
  mode: 'ap',
  interventions: [
    pay(ms(1001), 'asha', 100),
    check(ms(1350), 'ravi'),
    { kind: 'cut', at: ms(1600), fibres: ISLAND },
    pay(ms(2600), 'asha', 400),
    pay(ms(2700), 'ravi', 300),
  ],
});
const opening = simulated(openingRun, ms(3000));

describe('the text that explains the double spend in the opening', () => {
  test('states the amount overspent and names the partition as the cause', () => {
    const [said, ...more] = violationProofs(opening);
    expect(more).toEqual([]);
    expect(said).toMatchObject({
      headline: '₹700 was paid from ₹500.',
      orderSentences: {
        after:
          'Ravi’s payment must come after Asha’s payment, because Asha’s was over before Ravi’s began;',
        before: 'yet before it, because Ravi’s still started from the ₹500 that Asha’s replaced.',
      },
      cause:
        'The Mahim causeway, Dadar-Sion rail and harbour cables were cut, causing a network partition: Nariman Point could not replicate Asha’s ₹400 to Andheri, so the replica in Andheri answered Ravi without it.',
      validResultsText: 'It would have been fine, had Ravi been told no.',
    });
    const { operations, scenario } = { operations: opening.history, scenario: opening.scenario };
    const [violation] = opening.measures().violations;
    expect(violationText(evidenceContext(EN.words, scenario, operations), violation!).detail).toBe(
      'Both payments started from the same ₹500, and both were told yes. No single order of payments explains that.',
    );
  });

  test('is translated into Hinglish and Hindi', () => {
    expect(violationProofs(opening, HI_LATN)[0]).toMatchObject({
      orderSentences: {
        after:
          'Ravi ke payment ko Asha ke payment ke baad aana hoga, kyunki Ravi ka payment shuru hone se pehle Asha ka payment poora ho chuka tha;',
        before:
          'par usse pehle bhi, kyunki Ravi ka payment ab bhi unhi ₹500 se shuru hua jinko Asha ka payment badal chuka tha.',
      },
      cause:
        'Mahim causeway, Dadar-Sion rail aur harbour cables kati thi, yaani network partition tha: Nariman Point se Andheri ko Asha ke ₹400 ke payment ki khabar nahi mili, isliye Andheri ke replica ne Ravi ko uske bina jawab diya.',
    });
    expect(violationProofs(opening, HI)[0]).toMatchObject({
      orderSentences: {
        after:
          'रवि के पेमेंट को आशा के पेमेंट के बाद आना होगा, क्योंकि रवि का पेमेंट शुरू होने से पहले आशा का पेमेंट पूरा हो चुका था;',
        before:
          'पर उससे पहले भी, क्योंकि रवि का पेमेंट अब भी उन्हीं ₹500 से शुरू हुआ जिन्हें आशा का पेमेंट बदल चुका था।',
      },
      cause:
        'माहिम कॉज़वे, दादर-सायन रेल और हार्बर केबल कटी थीं, यानी network partition था: नरीमन पॉइंट से अंधेरी को आशा के ₹400 के पेमेंट की ख़बर नहीं मिली, इसलिए अंधेरी के replica ने रवि को उसके बिना जवाब दिया।',
    });
  });
});

test('a violation’s cause names the same replicas regardless of the service’s host order', () => {
  const { main } = mumbai.services;
  const services = { main: { ...main!, hosts: main!.hosts.toReversed() } };
  const turned = simulated({ ...openingRun, scenario: { ...mumbai, services } }, ms(3000));
  expect(violationProofs(turned)[0]!.cause).toBe(violationProofs(opening)[0]!.cause);
});

const cut = { kind: 'cut', at: ms(1600), fibres: ISLAND } as const;
const settings = (path: string, value: string | number): Run['settings'] => [{ path, value }];

function only(run: Partial<Run>, until: number): [string, string] {
  const said = violationProofs(simulated(runOf({ mode: 'ap', ...run }), ms(until)));
  expect(said.length).toBe(1);
  return [said[0]!.headline, said[0]!.cause];
}

describe('the explanation of a stale read', () => {
  const stale = (after: string): string =>
    `Ravi was shown ₹600, ${after} after Asha’s payment made it ₹500.`;

  test('blames replication lag if the update was still in flight', () => {
    const interventions = [pay(ms(1600), 'asha', 100), check(ms(1610), 'ravi')];
    expect(only({ interventions }, 3000)).toEqual([
      stale('10\u00a0ms'),
      'Replication lag, not a partition: the message about Asha’s ₹100 had not yet reached the replica in Andheri, which answered Ravi without it.',
    ]);
  });

  test('names the cut link that dropped the replication message', () => {
    const interventions = [{ ...cut }, pay(ms(1610), 'asha', 100), check(ms(2000), 'ravi')];
    expect(only({ interventions }, 3000)).toEqual([
      stale('390\u00a0ms'),
      'The message about Asha’s ₹100 was lost in the cut Dadar-Sion rail cable, so the replica in Andheri answered Ravi without it.',
    ]);
  });

  test('blames the partition if the update was never sent', () => {
    const interventions = [{ ...cut }, pay(ms(2600), 'asha', 100), check(ms(2700), 'ravi')];
    expect(only({ interventions }, 3000)).toEqual([
      stale('100\u00a0ms'),
      'The Mahim causeway, Dadar-Sion rail and harbour cables were cut, causing a network partition: Nariman Point could not replicate Asha’s ₹100 to Andheri, so the replica in Andheri answered Ravi without it.',
    ]);
  });

  test('lists every cut link if none of the scenario’s predefined partitions accounts for the stale read', () => {
    const fibres = ['western-line', 'airoli', 'sion-panvel-bridge'];
    const west = [{ kind: 'cut', at: ms(1600), fibres } as const];
    const without = { ...mumbai, cuts: [] };
    const interventions = [...west, pay(ms(2600), 'asha', 100), check(ms(2700), 'ravi')];
    expect(only({ scenario: without, interventions }, 3000)[1]).toBe(
      'The Western line, Airoli and Sion-Panvel bridge cables were cut, causing a network partition: Nariman Point could not replicate Asha’s ₹100 to Andheri, so the replica in Andheri answered Ravi without it.',
    );
    // For contrast: if a predefined partition explains the read, only that partition's links are listed.
    expect(only({ interventions }, 3000)[1]).toBe(
      'The Western line and Airoli cables were cut, causing a network partition: Nariman Point could not replicate Asha’s ₹100 to Andheri, so the replica in Andheri answered Ravi without it.',
    );
  });

  test('blames message loss if a lossy link dropped the update', () => {
    const lossy = [
      ...settings('transport', 'datagram'),
      ...['western-line', 'airoli'].flatMap((id) => settings(`fibres.${id}.loss`, 1)),
    ];
    const interventions = [pay(ms(1200), 'asha', 100), check(ms(1400), 'ravi')];
    expect(only({ settings: lossy, interventions }, 3000)).toEqual([
      stale('200\u00a0ms'),
      'The message about Asha’s ₹100 was lost on the way, so the replica in Andheri answered Ravi without it.',
    ]);
  });

  test('blames a crash if the replica was down when the update was sent', () => {
    const interventions: Run['interventions'] = [
      { kind: 'crash', at: ms(1190), host: 'andheri' },
      pay(ms(1200), 'asha', 100),
      { kind: 'restart', at: ms(1300), host: 'andheri' },
      check(ms(1310), 'ravi'),
    ];
    expect(only({ interventions }, 3000)).toEqual([
      stale('110\u00a0ms'),
      'A replica crashed, so the one in Andheri answered Ravi without knowing of Asha’s ₹100.',
    ]);
  });

  test('blames an expired hinted handoff window if the replica was unreachable for too long', () => {
    const forgetful = [
      ...settings('services.main.dynamo.hintWindow', ms(500)),
      ...settings('services.main.dynamo.antiEntropyInterval', 0),
      ...settings('services.main.readRepair', 'off'),
    ];
    const interventions: Run['interventions'] = [
      { ...cut },
      pay(ms(2600), 'asha', 100),
      { kind: 'heal', at: ms(9000), fibres: ISLAND },
      check(ms(12_000), 'ravi'),
    ];
    expect(only({ settings: forgetful, interventions }, 13_000)).toEqual([
      stale('9.4\u00a0s'),
      'Andheri had been unreachable for so long that no hint about Asha’s ₹100 was kept for it, so Ravi was answered without it.',
    ]);
  });

  test('shows that a read missed an unacknowledged payment by citing an earlier read that saw it', () => {
    const unsure = [
      ...settings('services.main.dynamo.n', 3),
      ...settings('services.main.write', 'ALL'),
    ];
    const interventions = [
      { ...cut },
      pay(ms(1610), 'asha', 100),
      check(ms(2700), 'asha'),
      check(ms(2800), 'ravi'),
    ];
    const simulation = simulated(runOf({ mode: 'ap', settings: unsure, interventions }), ms(4000));
    const said = (catalogues: ProofCatalogues): string =>
      violationProofs(simulation, catalogues)[0]!.headline;
    expect(said(EN)).toBe('Asha saw ₹500, later Ravi saw the older ₹600.');
    expect(said(HI_LATN)).toBe('Asha ko ₹500 dikhe, uske baad Ravi ko purane ₹600.');
    expect(said(HI)).toBe('आशा को ₹500 दिखे, उसके बाद रवि को पुराने ₹600।');
  });
});

test('when a run has a double spend and then a write lost to clock skew, each violation gets its own explanation', () => {
  const interventions: Run['interventions'] = [
    { ...cut },
    pay(ms(2600), 'ravi', 100),
    pay(ms(3000), 'asha', 400),
    check(ms(3200), 'asha'),
    { kind: 'heal', at: ms(4000), fibres: ISLAND },
    check(ms(6500), 'asha'),
  ];
  const ahead = settings('hosts.andheri.clockOffset', ms(5000));
  const said = violationProofs(
    simulated(runOf({ mode: 'ap', settings: ahead, interventions }), ms(8000)),
  );
  expect(
    said.map(({ headline, cause, validResultsText }) => [headline, cause, validResultsText]),
  ).toEqual([
    [
      'Ravi and Asha both paid from the same ₹600; both were told yes.',
      'The Mahim causeway, Dadar-Sion rail and harbour cables were cut, causing a network partition: Andheri could not replicate Ravi’s ₹100 to Nariman Point, so the replica in Nariman Point answered Asha without it.',
      'It would have been fine, had Asha been told no.',
    ],
    [
      'Asha paid, looked again: the payment was gone.',
      'Clock skew: under last write wins, a value with a later timestamp replaced Asha’s ₹400, so Nariman Point did not tell Asha of it.',
      'It would have been fine, had Asha been told ₹200.',
    ],
  ]);
});

test('the explanation of a violation in background traffic names the links, replicas and clients involved', () => {
  const crowd = (seed: number, until: number) =>
    violationProofs(
      simulated(runOf({ scenario: 'mumbai-island-cut', mode: 'ap', seed }), ms(until)),
    );
  expect(crowd(3, 3600)[0]!.cause).toBe(
    'Replication lag, not a partition: the message about Customer 8’s ₹14 had not yet reached the replica in Worli, which answered Customer 3 without it.',
  );
  const said = crowd(1, 11_300);
  expect(said.at(-1)!.cause).toBe(
    'The Mahim causeway, Dadar-Sion rail and harbour cables were cut, causing a network partition: Andheri could not replicate Customer 8’s ₹35 to Worli, so the replica in Worli answered Customer 4 without it.',
  );
  // The checker resets after each violation. Later violations must still get a full explanation.
  for (const { headline, orderSentences } of said) {
    expect(headline).not.toContain('No order');
    expect(orderSentences).not.toBeNull();
  }
});

/** No built-in run has these violations, so the tests feed hand-written histories to the real checker and metrics. */
describe('the explanation of a violation in a hand-built history', () => {
  const said = (stage: MeasureHarness): [string, string] => {
    const all = evidenceContext(EN.words, mumbai, stage.history.records);
    const { violations } = stage.measures();
    expect(violations.length).toBe(1);
    const { headline, cause } = buildRunViolationProof(EN.text, all, violations[0]!, []);
    return [headline, cause];
  };

  test('describes a client that no longer sees its own payment after a crash', () => {
    const stage = new MeasureHarness();
    stage.pay(0);
    stage.crash(0);
    stage.restart(0);
    stage.check(0);
    expect(said(stage)).toEqual([
      'Asha paid, looked again: the payment was gone.',
      'A replica crashed, so the one in Nariman Point answered Asha without knowing of Asha’s ₹1.',
    ]);
  });

  test('says that a client paid twice from the same balance, when both payments were accepted', () => {
    const stage = new MeasureHarness();
    stage.pay(0);
    stage.crash(0);
    stage.restart(0);
    stage.pay(0);
    expect(said(stage)[0]).toBe('Asha paid twice from the same ₹600; both were told yes.');
  });

  test('describes a client reading a new balance and then an older one', () => {
    const stage = new MeasureHarness();
    const change = { kind: 'pay', amount: 100 } as const;
    const paid = stage.invoke(0, { f: 'update', key: 'wallet', change });
    const look = (seen: Value): void => {
      stage.complete(stage.invoke(1, { f: 'read', key: 'wallet' }), { seen, answeredBy: [1] });
    };
    look({ id: paid, data: 500 });
    look({ id: INITIAL_VERSION_ID, data: 600 });
    expect(said(stage)[0]).toBe('Ravi saw ₹500, later the older ₹600.');
  });

  test('blames the protocol for a read of a never-written value', () => {
    const stage = new MeasureHarness();
    const read = stage.invoke(1, { f: 'read', key: 'wallet' });
    stage.complete(read, { seen: { id: 999, data: 7 }, answeredBy: [1] });
    expect(said(stage)).toEqual([
      'Ravi was shown ₹7, a number nobody had made.',
      'The protocol itself had a bug.',
    ]);
  });

  test('blames no partition if a stale read came before the write was sent to other replicas', () => {
    const stage = new MeasureHarness();
    stage.pay(0);
    stage.check(1);
    expect(said(stage)[1]).toBe(
      'Not a partition: the replicas that answered Ravi had not heard of Asha’s ₹1.',
    );
  });

  test.each<[LossReason, string]>([
    [
      'overload',
      'The replica in Worli had a full queue, dropped the message about Asha’s ₹1, and answered Ravi without it.',
    ],
    [
      'block',
      'Worli could not hear Nariman Point, so the replica that answered Ravi did not know of Asha’s ₹1.',
    ],
  ])('says why the replication message was dropped (reason: `%s`)', (why, cause) => {
    const stage = new MeasureHarness();
    stage.die(stage.send(stage.pay(0), 0, 1), why);
    stage.check(1);
    expect(said(stage)[1]).toBe(cause);
  });
});

test('the double-spend text counts all payments from the same balance, not just the two that prove the violation', () => {
  const parts = { kind: 'cut', at: ms(1500), fibres: [...ISLAND, 'sion-panvel-bridge', 'airoli'] };
  const interventions = (third: number): Run['interventions'] => [
    { ...parts, kind: 'cut' },
    pay(ms(3000), 'asha', 300),
    pay(ms(4000), 'ravi', 200),
    { kind: 'move', at: ms(5000), client: 'asha', host: 'vashi' },
    pay(ms(6000), 'asha', third),
  ];
  const said = (third: number) => {
    const simulation = simulated(
      runOf({ mode: 'ap', interventions: interventions(third) }),
      ms(8000),
    );
    const evidence = evidenceContext(EN.words, simulation.scenario, simulation.history);
    return simulation.measures().violations.map((violation) => violationText(evidence, violation));
  };
  expect(said(500)).toMatchObject([
    {
      headline: '₹1,000 was paid from ₹600.',
      detail:
        'All 3 payments started from the same ₹600, and all were told yes. No single order of payments explains that.',
    },
  ]);
  expect(said(100)).toMatchObject([
    { headline: 'Three payments started from the same ₹600; all were told yes.' },
  ]);
});
