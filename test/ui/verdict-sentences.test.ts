/** What the page says of a contradiction and of its cause: whole sentences, read off real runs. */
import { describe, expect, test } from 'vitest';
import { INITIAL } from '../../src/engine/index.ts';
import type { Death, Run, Value } from '../../src/engine/index.ts';
import { runProof } from '../../src/ui/proof/run-proof.ts';
import { caseOf, violationText } from '../../src/ui/told/evidence.ts';
import { Stage } from '../property/measure-stage.ts';
import { mumbai } from '../../src/engine/scenario/library/mumbai.ts';
import { EN, HI, HI_LATN, check, ISLAND, ms, pay, runOf, saidOf, simulated } from './runs.ts';
import type { Tongue } from './runs.ts';

/** The opening under "always an answer": the island is cut off, and both pay from Rs 500. */
const hands: Run = runOf({
  mode: 'ap',
  interventions: [
    pay(ms(1001), 'asha', 100),
    check(ms(1350), 'ravi'),
    { kind: 'cut', at: ms(1600), fibres: ISLAND },
    pay(ms(2600), 'asha', 400),
    pay(ms(2700), 'ravi', 300),
  ],
});
const opening = simulated(hands, ms(3000));

describe('the opening', () => {
  test('says what happened and why, and claims no message that was never sent', () => {
    const [said, ...more] = saidOf(opening);
    expect(more).toEqual([]);
    expect(said).toMatchObject({
      headline: '₹700 was paid from ₹500.',
      must: {
        after:
          'Ravi’s payment must come after Asha’s payment of ₹400, because Asha’s was over before Ravi’s began;',
        before: 'yet before it, because Ravi’s still started from the ₹500 that Asha’s replaced.',
      },
      cause:
        'The Mahim causeway, Dadar-Sion rail and harbour cables were cut, causing a network partition: Nariman Point could not replicate Asha’s ₹400 to Andheri, so the replica in Andheri answered Ravi without it.',
      fine: 'It would have been fine, had Ravi been told no.',
    });
    const { operations, scenario } = { operations: opening.history, scenario: opening.scenario };
    const [violation] = opening.measures().violations;
    expect(violationText(caseOf(EN.words, scenario, operations), violation!).detail).toBe(
      'Both payments started from the same ₹500, and both were told yes. No single order of payments explains that.',
    );
  });

  test('says the same in Hinglish and Hindi', () => {
    expect(saidOf(opening, HI_LATN)[0]).toMatchObject({
      must: {
        after:
          'Ravi ke payment ko Asha ke ₹400 ke payment ke baad aana hoga, kyunki Ravi ka payment shuru hone se pehle Asha ka ₹400 ka payment poora ho chuka tha;',
        before:
          'par usse pehle bhi, kyunki Ravi ka payment ab bhi unhi ₹500 se shuru hua jinko Asha ka ₹400 ka payment badal chuka tha.',
      },
      cause:
        'Mahim causeway, Dadar-Sion rail aur harbour cables kati thi, yaani network partition tha: Nariman Point se Andheri ko Asha ke ₹400 ke payment ki khabar nahi mili, isliye Andheri ke replica ne Ravi ko uske bina jawab diya.',
    });
    expect(saidOf(opening, HI)[0]).toMatchObject({
      must: {
        after:
          'रवि के पेमेंट को आशा के ₹400 के पेमेंट के बाद आना होगा, क्योंकि रवि का पेमेंट शुरू होने से पहले आशा का ₹400 का पेमेंट पूरा हो चुका था;',
        before:
          'पर उससे पहले भी, क्योंकि रवि का पेमेंट अब भी उन्हीं ₹500 से शुरू हुआ जिन्हें आशा का ₹400 का पेमेंट बदल चुका था।',
      },
      cause:
        'माहिम कॉज़वे, दादर-सायन रेल और हार्बर केबल कटी थीं, यानी network partition था: नरीमन पॉइंट से अंधेरी को आशा के ₹400 के पेमेंट की ख़बर नहीं मिली, इसलिए अंधेरी के replica ने रवि को उसके बिना जवाब दिया।',
    });
  });
});

test('copies are counted within their service, in whatever order its hosts are listed', () => {
  const { main } = mumbai.services;
  const services = { main: { ...main!, hosts: main!.hosts.toReversed() } };
  const turned = simulated({ ...hands, scenario: { ...mumbai, services } }, ms(3000));
  expect(saidOf(turned)[0]!.cause).toBe(saidOf(opening)[0]!.cause);
});

const cut = { kind: 'cut', at: ms(1600), fibres: ISLAND } as const;
const settings = (path: string, value: string | number): Run['settings'] => [{ path, value }];

/** The only contradiction of a run: its headline and its cause. */
function only(run: Partial<Run>, until: number): [string, string] {
  const said = saidOf(simulated(runOf({ mode: 'ap', ...run }), ms(until)));
  expect(said.length).toBe(1);
  return [said[0]!.headline, said[0]!.cause];
}

describe('one payment, one check, and what came between', () => {
  const stale = (after: string): string =>
    `Ravi was shown ₹600, ${after} after Asha’s payment made it ₹500.`;

  test('the copy still travelled', () => {
    const interventions = [pay(ms(1600), 'asha', 100), check(ms(1610), 'ravi')];
    expect(only({ interventions }, 3000)).toEqual([
      stale('10\u00a0ms'),
      'Replication lag, not a partition: the message about Asha’s ₹100 had not yet reached the replica in Andheri, which answered Ravi without it.',
    ]);
  });

  test('the copy died in a cable that really took it', () => {
    const interventions = [{ ...cut }, pay(ms(1610), 'asha', 100), check(ms(2000), 'ravi')];
    expect(only({ interventions }, 3000)).toEqual([
      stale('390\u00a0ms'),
      'The message about Asha’s ₹100 was lost in the cut Dadar-Sion rail cable, so the replica in Andheri answered Ravi without it.',
    ]);
  });

  test('the copy was never sent', () => {
    const interventions = [{ ...cut }, pay(ms(2600), 'asha', 100), check(ms(2700), 'ravi')];
    expect(only({ interventions }, 3000)).toEqual([
      stale('100\u00a0ms'),
      'The Mahim causeway, Dadar-Sion rail and harbour cables were cut, causing a network partition: Nariman Point could not replicate Asha’s ₹100 to Andheri, so the replica in Andheri answered Ravi without it.',
    ]);
  });

  test('the copy was never sent, and the cut has no name', () => {
    const fibres = ['western-line', 'airoli', 'sion-panvel-bridge'];
    const west = [{ kind: 'cut', at: ms(1600), fibres } as const];
    const without = { ...mumbai, cuts: [] };
    const interventions = [...west, pay(ms(2600), 'asha', 100), check(ms(2700), 'ravi')];
    expect(only({ scenario: without, interventions }, 3000)[1]).toBe(
      'The Western line, Airoli and Sion-Panvel bridge cables were cut, causing a network partition: Nariman Point could not replicate Asha’s ₹100 to Andheri, so the replica in Andheri answered Ravi without it.',
    );
    // More was cut than parted the two: a named cut tells which cables did.
    expect(only({ interventions }, 3000)[1]).toBe(
      'The Western line and Airoli cables were cut, causing a network partition: Nariman Point could not replicate Asha’s ₹100 to Andheri, so the replica in Andheri answered Ravi without it.',
    );
  });

  test('the weather took the copy', () => {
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

  test('the copy crashed before it was told', () => {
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

  test('no more notes were kept for an absent copy', () => {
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

  test('somebody else saw the payment whose phone had no answer', () => {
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
    const said = (tongue: Tongue): string => saidOf(simulation, tongue)[0]!.headline;
    expect(said(EN)).toBe('Asha saw ₹500, later Ravi saw the older ₹600.');
    expect(said(HI_LATN)).toBe('Asha ko ₹500 dikhe, uske baad Ravi ko purane ₹600.');
    expect(said(HI)).toBe('आशा को ₹500 दिखे, उसके बाद रवि को पुराने ₹600।');
  });
});

test('two small payments from one balance; and a clock that ran ahead wins over the later one', () => {
  const interventions: Run['interventions'] = [
    { ...cut },
    pay(ms(2600), 'ravi', 100),
    pay(ms(3000), 'asha', 400),
    check(ms(3200), 'asha'),
    { kind: 'heal', at: ms(4000), fibres: ISLAND },
    check(ms(6500), 'asha'),
  ];
  const ahead = settings('hosts.andheri.clockOffset', ms(5000));
  const said = saidOf(simulated(runOf({ mode: 'ap', settings: ahead, interventions }), ms(8000)));
  expect(said.map(({ headline, cause, fine }) => [headline, cause, fine])).toEqual([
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

test('in a crowd, too, a cause names cable, copies and people', () => {
  const crowd = (seed: number, until: number) =>
    saidOf(simulated(runOf({ scenario: 'mumbai-island-cut', mode: 'ap', seed }), ms(until)));
  expect(crowd(3, 3600)[0]!.cause).toBe(
    'Replication lag, not a partition: the message about Customer 8’s ₹14 had not yet reached the replica in Worli, which answered Customer 3 without it.',
  );
  const said = crowd(1, 11_300);
  expect(said.at(-1)!.cause).toBe(
    'The Mahim causeway, Dadar-Sion rail and harbour cables were cut, causing a network partition: Andheri could not replicate Customer 8’s ₹35 to Worli, so the replica in Worli answered Customer 4 without it.',
  );
  // After the first contradiction the check begins anew; the later ones are told as plainly.
  for (const { headline, must } of said) {
    expect(headline).not.toContain('No order');
    expect(must).not.toBeNull();
  }
});

/** What no run of ours shows: hands move the messages, checker and measures are the real ones. */
describe('by hand', () => {
  const said = (stage: Stage): [string, string] => {
    const all = caseOf(EN.words, mumbai, stage.history.records);
    const { violations } = stage.measures();
    expect(violations.length).toBe(1);
    const { headline, cause } = runProof(EN.says, all, violations[0]!, []);
    return [headline, cause];
  };

  test('a payment is gone before its own owner’s eyes', () => {
    const stage = new Stage();
    stage.pay(0);
    stage.crash(0);
    stage.restart(0);
    stage.check(0);
    expect(said(stage)).toEqual([
      'Asha paid, looked again: the payment was gone.',
      'A replica crashed, so the one in Nariman Point answered Asha without knowing of Asha’s ₹1.',
    ]);
  });

  test('one phone pays twice from one balance', () => {
    const stage = new Stage();
    stage.pay(0);
    stage.crash(0);
    stage.restart(0);
    stage.pay(0);
    expect(said(stage)[0]).toBe('Asha paid twice from the same ₹600; both were told yes.');
  });

  test('one person sees the new balance, later the old one', () => {
    const stage = new Stage();
    const change = { kind: 'pay', amount: 100 } as const;
    const paid = stage.invoke(0, { f: 'update', key: 'wallet', change });
    const look = (seen: Value): void => {
      stage.complete(stage.invoke(1, { f: 'read', key: 'wallet' }), { seen, answeredBy: [1] });
    };
    look({ id: paid, data: 500 });
    look({ id: INITIAL, data: 600 });
    expect(said(stage)[0]).toBe('Ravi saw ₹500, later the older ₹600.');
  });

  test('a number nobody had made', () => {
    const stage = new Stage();
    const read = stage.invoke(1, { f: 'read', key: 'wallet' });
    stage.complete(read, { seen: { id: 999, data: 7 }, answeredBy: [1] });
    expect(said(stage)).toEqual([
      'Ravi was shown ₹7, a number nobody had made.',
      'The protocol itself had a bug.',
    ]);
  });

  test('nothing was cut, and nothing had been sent yet', () => {
    const stage = new Stage();
    stage.pay(0);
    stage.check(1);
    expect(said(stage)[1]).toBe(
      'A race, not a partition: the replicas answered Ravi before they had heard of Asha’s ₹1.',
    );
  });

  test.each<[Death, string]>([
    [
      'overload',
      'The replica in Worli had a full queue, dropped the message about Asha’s ₹1, and answered Ravi without it.',
    ],
    [
      'block',
      'Worli could not hear Nariman Point, so the replica that answered Ravi did not know of Asha’s ₹1.',
    ],
  ])('a message that died: %s', (why, cause) => {
    const stage = new Stage();
    stage.die(stage.send(stage.pay(0), 0, 1), why);
    stage.check(1);
    expect(said(stage)[1]).toBe(cause);
  });
});

test('all that were paid from one balance are counted, not only the two that prove it', () => {
  const parts = { kind: 'cut', at: ms(1500), fibres: [...ISLAND, 'sion-panvel-bridge', 'airoli'] };
  const interventions = (third: number): Run['interventions'] => [
    { ...parts, kind: 'cut' },
    pay(ms(3000), 'asha', 300),
    pay(ms(4000), 'ravi', 200),
    { kind: 'move', at: ms(5000), client: 'asha', host: 'vashi' },
    pay(ms(6000), 'asha', third),
  ];
  const said = (third: number) =>
    saidOf(simulated(runOf({ mode: 'ap', interventions: interventions(third) }), ms(8000)));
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
