import { describe, expect, test, vi } from 'vitest';
import { LIMITS } from '../../../src/engine/validation/limits.ts';
import { differencesSince, ENGINE_REVISION } from '../../../src/engine/internal.ts';
import type { Intervention, Mode, Run } from '../../../src/engine/internal.ts';
import type { EngineDifference } from '../../../src/engine/run/revisions.ts';
import { mumbai } from '../../../src/engine/scenario/library/mumbai.ts';
import { encodeLink } from '../../../src/formats/link/link.ts';
import { openText } from '../../../src/app/persistence/documents.ts';
import { revisionText } from '../../../src/i18n/revisions.ts';
import { en } from '../../../src/i18n/revisions/en.ts';
import { readScript } from '../../engine/measure/lost-writes/script.ts';
import { check, ISLAND, ms, pay, runOf, simulated } from '../../engine/runs.ts';
import { RICH } from '../../formats/link/rich.ts';
import { LARGE } from '../../worker/large.ts';
import { openAppHarness, fragmentOf, linkOf } from '../app-harness.ts';
import type { AppHarness } from '../app-harness.ts';

function freePlay(saved?: Map<string, string>): AppHarness {
  const harness = openAppHarness(saved ? { saved } : {});
  harness.app.actions.skipOpening();
  harness.frame();
  return harness;
}

function atRest(harness: AppHarness): void {
  harness.until((state) => state.summary.time > 0 && state.summary.time === state.playhead);
  harness.frame();
}

describe('a run too large for a share link', () => {
  test('is saved to storage without a notice, and is restored after a reload', () => {
    const before = freePlay();
    before.app.actions.openFile(JSON.stringify(LARGE));
    before.until((state) => state.scenario.name === 'large');
    before.app.actions.cut(ISLAND);
    before.until((state) => state.summary.groups.length === 2);
    before.app.actions.play(true);
    const since = before.state().playhead;
    before.until((state) => state.playhead > since + ms(300));
    before.app.actions.play(false);
    atRest(before);
    before.app.save();
    expect(before.state().notice).toBeNull();
    // The URL fragment must be cleared, or a reload would open an older run.
    expect(before.address.fragment).toBe('');
    before.app.stop();
    const after = openAppHarness({ saved: before.saved });
    atRest(after);
    expect(after.state().run).toEqual(before.state().run);
    expect(after.state().playhead).toBe(before.state().playhead);
    expect(after.state().summary.traceHash).toBe(before.state().summary.traceHash);
  });

  test('the run is not written to storage again while nothing changes', () => {
    const saved = new Map<string, string>();
    let written = 0;
    const set = saved.set.bind(saved);
    saved.set = (key, value) => {
      if (value.length > 16_000) written++;
      return set(key, value);
    };
    const harness = freePlay(saved);
    harness.app.actions.openFile(JSON.stringify(LARGE));
    harness.until((state) => state.scenario.name === 'large');
    harness.app.actions.play(false);
    harness.app.save();
    const once = written;
    for (let i = 0; i < 5; i++) harness.app.save();
    expect([once > 0, written]).toEqual([true, once]);
  });

  test('gets no share link, but can be saved to a file and opened again', () => {
    const harness = freePlay();
    harness.app.actions.openFile(JSON.stringify(LARGE));
    harness.until((state) => state.scenario.name === 'large');
    harness.app.actions.cut(ISLAND);
    harness.until((state) => state.summary.groups.length === 2);
    expect(harness.app.actions.link({}).fragment).toBe('');
    expect(harness.state().notice).toBeNull();
    const { run } = harness.state();
    const opened = openText(JSON.stringify(run));
    expect(opened.ok && opened.link.run).toEqual(run);
  });
});

test('a share link is not created for a run that compresses well but exceeds the decompressed size limit', () => {
  const heal = { kind: 'heal', at: 1, fibres: mumbai.fibres.map(({ id }) => id) } as const;
  const timeline = Array.from({ length: 4000 }, () => ({ ...heal, fibres: [...heal.fibres] }));
  const run = runOf({ scenario: { ...mumbai, timeline } });
  const moment = { playhead: 1, prefixHash: null, firstContradiction: null, language: null };
  expect(encodeLink({ run, ...moment })).toMatchObject({ problem: { kind: 'too-large' } });
});

describe('opening a scenario file or run file', () => {
  const tooLarge = { key: 'file', parameters: { kind: 'too-large', limit: LIMITS.text } };

  test('rejects oversized text without parsing it', () => {
    const parse = vi.spyOn(JSON, 'parse');
    const blank = ' '.repeat(LIMITS.text);
    for (const text of [JSON.stringify(mumbai), JSON.stringify(runOf({}))]) {
      expect(openText(text + blank)).toMatchObject({ ok: false, notice: tooLarge });
    }
    expect(parse).not.toHaveBeenCalled();
    parse.mockRestore();
  });

  test('checks the size before reading the contents', async () => {
    const harness = freePlay();
    const arrayBuffer = vi.fn(() => new Blob([JSON.stringify(mumbai)]).arrayBuffer());
    await harness.app.actions.openTextFile({ size: 5e9, arrayBuffer });
    expect(arrayBuffer).not.toHaveBeenCalled();
    expect(harness.state().notice).toMatchObject(tooLarge);
    const scenario = { ...mumbai, name: 'weighed' };
    await harness.app.actions.openTextFile(new Blob([JSON.stringify(scenario)]));
    harness.until((state) => state.scenario.name === 'weighed');
  });

  test('reports a file that cannot be read', async () => {
    const harness = freePlay();
    const arrayBuffer = () => Promise.reject(new Error('gone'));
    await harness.app.actions.openTextFile({ size: 5, arrayBuffer });
    expect(harness.state().notice).toMatchObject({ key: 'file', parameters: { kind: 'damaged' } });
  });
});

describe('opening a share link made with another revision of the simulation engine', () => {
  const interventions = [
    { kind: 'cut', at: ms(1600), fibres: ISLAND } as const,
    pay(ms(2600), 'asha', 400),
    pay(ms(2700), 'ravi', 300),
  ].map((intervention) => ({ ...intervention }));
  const violated = runOf({ mode: 'ap', interventions });
  const clean = runOf({ mode: 'cp', interventions });

  function opened(run: Run, engineRevision: number, firstContradiction: number | null): AppHarness {
    const link = { playhead: ms(3500), prefixHash: 1, firstContradiction, language: null };
    const harness = openAppHarness({
      fragment: fragmentOf({ run: { ...run, engineRevision }, ...link }),
    });
    atRest(harness);
    return harness;
  }
  const noticeFor = (...parameters: Parameters<typeof opened>): string => {
    const { notice } = opened(...parameters).state();
    return notice?.key === 'otherRevision' ? revisionText(en, notice.parameters) : '';
  };
  const newer = ENGINE_REVISION + 1;
  const toAp = { kind: 'switch', at: ms(2000), service: 'main', mode: 'ap' } as const;

  test('a notice compares when the first violation occurs in the replay and in the sender’s original run', () => {
    expect(noticeFor(violated, newer, ms(14_100))).toBe(
      'Made with a newer engine. Replayed here: first violation at 2.7\u00a0s (was 14.1\u00a0s).',
    );
    expect(noticeFor(violated, newer, null)).toBe(
      'Made with a newer engine. Replayed here: first violation at 2.7\u00a0s (was none).',
    );
    expect(noticeFor(clean, newer, ms(14_100))).toBe(
      'Made with a newer engine. Replayed here: no violation (was 14.1\u00a0s).',
    );
    expect(noticeFor(clean, newer, null)).toBe(
      'Made with a newer engine. Replayed here: no violation, as before.',
    );
  });

  test('the app has a message to describe every known difference between engine revisions', () => {
    const messages: Readonly<Record<EngineDifference, string>> = en.differences;
    const all = ['cp', 'tunable'].flatMap((mode) => {
      const dynamo = { hintWindow: ms(1000), handOffAt: 'interval' as const };
      const services = { main: { ...mumbai.services['main']!, dynamo, mode: mode as Mode } };
      return differencesSince(1, { ...RICH, services }, []);
    });
    const alone = { ...mumbai.services['main']!, hosts: ['worli'] };
    all.push(...differencesSince(1, { ...mumbai, services: { main: alone } }, []));
    const keys = { wallet: { kind: 'ledger', join: 'merge', limit: 'share' } } as const;
    const merging = {
      ...mumbai.services['main']!,
      mode: 'ap',
      keys,
      dynamo: { stamp: 'client' },
    } as const;
    const many = Array.from({ length: 1001 }, (_, i) => pay(ms(i), 'asha', 1));
    all.push(...differencesSince(4, { ...RICH, services: { main: merging } }, many));
    const payments = { ...alone, keys: { wallet: { kind: 'two-phase' } } } as const;
    const raft = { stickyLeader: true, breaker: { after: 1, pause: ms(1000) } };
    const bare = { ...alone, mode: 'ap', dynamo: { bareClock: true } } as const;
    all.push(
      ...differencesSince(4, { ...mumbai, services: { main: { ...payments, raft }, bare } }, []),
    );
    all.push(...differencesSince(4, mumbai, [toAp]));
    const few = { main: { ...mumbai.services['main']!, dynamo: { n: 3 } } };
    all.push(...differencesSince(8, { ...mumbai, services: few }, [toAp, toAp]));
    const retrying = { ...mumbai, clients: mumbai.clients.map((one) => ({ ...one, retries: 1 })) };
    all.push(
      ...differencesSince(8, retrying, [{ kind: 'takeover', at: 1, service: 'main', host: 'bkc' }]),
    );
    all.push(
      ...differencesSince(6, mumbai, [
        { kind: 'takeover', at: 1, service: 'main', host: 'bkc' },
        toAp,
      ]),
    );
    const acts: Intervention[] = [
      pay(1, 'asha', 1),
      check(2, 'ravi'),
      { kind: 'crash', at: 3, host: 'bkc' },
    ];
    for (const change of [
      { mode: 'longest-chain' as const },
      { mode: 'tunable' as const, dynamo: { partialAccept: 'unknown' as const } },
      { hosts: ['worli'], raft: { age: true } },
    ]) {
      const main = { ...mumbai.services['main']!, ...change };
      all.push(...differencesSince(5, { ...mumbai, services: { main } }, acts));
    }
    expect(differencesSince(4, mumbai, many)).toEqual([]);
    expect(new Set([...all, 'late-hint-loss', 'retracted-loss', 'seen-before-switch'])).toEqual(
      new Set(Object.keys(messages)),
    );
  });

  test('a run of revision 5 that loses a write after a late hint opens with a notice that says so', () => {
    const run = { ...readScript('late-hint.txt').run, engineRevision: 5 };
    const harness = openAppHarness({ fragment: fragmentOf({ run, playhead: ms(30_000) }) });
    atRest(harness);
    expect(harness.state().notice).toMatchObject({ parameters: { differences: 'late-hint-loss' } });
  });

  test('a run of revision 5 that no change affects opens without a notice', () => {
    const harness = openAppHarness({});
    const link = { playhead: ms(3500), prefixHash: simulated(clean, ms(3500)).prefixHash() };
    harness.app.actions.openLink(fragmentOf({ run: { ...clean, engineRevision: 5 }, ...link }));
    atRest(harness);
    expect(harness.state().summary.prefixHash).toBe(link.prefixHash);
    expect(harness.state().notice).toBeNull();
  });

  test('a change that may show only after the link’s moment is named although the hashes match', () => {
    expect(revisionText(en, { same: 1, unfinished: 1, differences: 'transaction-relay' })).toMatch(
      /Up to this moment it runs as it did\. New since then: longest-chain replicas relay/,
    );
  });

  test('lists only the engine changes that affect this run', () => {
    const storm = { kind: 'storm', at: ms(1700), fibres: ISLAND, duration: ms(500) } as const;
    const quorums = runOf({ mode: 'tunable', interventions: [storm, ...interventions] });
    expect(noticeFor(quorums, 2, null)).toMatch(
      /^Made with an older engine\. Replayed here: .* New since then: reads ask the nearest replicas; read repair finishes before a read is answered; a message that a cable loses is retransmitted\.$/,
    );
    expect(noticeFor(clean, 2, null)).toBe(
      'Made with an older engine. Replayed here: no violation, as before.',
    );
  });

  test('the app says that the run is identical if its trace hash matches the one in the share link', () => {
    const harness = openAppHarness({});
    const simulation = simulated(clean, ms(3500));
    const link = { playhead: ms(3500), prefixHash: simulation.prefixHash() };
    harness.app.actions.openLink(fragmentOf({ run: { ...clean, engineRevision: 2 }, ...link }));
    atRest(harness);
    const { notice } = harness.state();
    expect(notice && revisionText(en, notice.parameters)).toBe(
      'Made with an older engine. Here it runs exactly as it did.',
    );
  });

  test('a change to a measure is listed even if the run is identical, and other changes are not', () => {
    const storm = { kind: 'storm', at: ms(1700), fibres: ISLAND, duration: ms(500) } as const;
    const differences = differencesSince(2, mumbai, [storm, toAp]);
    expect(differences).toContain('sent-again');
    expect(revisionText(en, { same: 1, differences: differences.join(' ') })).toBe(
      `Made with an older engine. Here it runs exactly as it did. New since then: ${en.differences['same-value']}.`,
    );
  });

  test.each([
    { id: 'same', isListed: true },
    { id: 'new', isListed: false },
  ] as const)(
    'for a moved client whose service retries with id $id, the convergence change is listed: $isListed',
    ({ id, isListed }) => {
      const retry = { backoff: [ms(1000)], id };
      const main = { ...mumbai.services['main']!, mode: 'ap', retry } as const;
      const move = { kind: 'move', at: ms(2500), client: 'asha', host: 'bkc' } as const;
      const differences = differencesSince(4, { ...mumbai, services: { main } }, [move]);
      expect(differences.includes('same-value')).toBe(isListed);
    },
  );

  test('the opened run, and any link shared from it, is stamped with the current engine revision', () => {
    const harness = opened(violated, newer, null);
    expect(harness.state().run.engineRevision).toBe(ENGINE_REVISION);
    expect(linkOf(harness).run.engineRevision).toBe(ENGINE_REVISION);
    const again = openAppHarness({ fragment: harness.app.actions.link({}).fragment });
    atRest(again);
    expect(again.state().notice).toBeNull();
  });
});
