/** Files, links of other engines, and what a reload comes back to when a run is too large for a link. */
import { describe, expect, test, vi } from 'vitest';
import { LIMITS } from '../../src/engine/format/limits.ts';
import { createSimulation, differencesSince, ENGINE_REVISION } from '../../src/engine/index.ts';
import type { Difference, Mode, Run } from '../../src/engine/index.ts';
import { mumbai } from '../../src/engine/scenario/library/mumbai.ts';
import { decodeLink, encodeLink } from '../../src/share/link.ts';
import { openText } from '../../src/store/files/documents.ts';
import { revisionText } from '../../src/words/revisions.ts';
import { en } from '../../src/words/revisions/en.ts';
import { ISLAND, ms, pay, runOf } from '../engine/runs.ts';
import { RICH } from '../links/rich.ts';
import { LARGE } from './large.ts';
import { openTheatre } from './theatre.ts';
import type { Theatre } from './theatre.ts';

vi.setConfig({ testTimeout: 120_000 });

function freePlay(saved?: Map<string, string>): Theatre {
  const theatre = openTheatre(saved ? { saved } : {});
  theatre.app.actions.skipOpening();
  theatre.frame();
  return theatre;
}

function atRest(theatre: Theatre): void {
  theatre.until((state) => state.slice.time > 0 && state.slice.time === state.playhead);
  theatre.frame();
}

describe('a run too large for a link', () => {
  test('is saved whole: a reload comes back to it, and no notice disturbs meanwhile', () => {
    const before = freePlay();
    before.app.actions.openFile(JSON.stringify(LARGE));
    before.until((state) => state.scenario.name === 'large');
    before.app.actions.cut(ISLAND);
    before.until((state) => state.slice.groups.length === 2);
    before.app.actions.play(true);
    const since = before.state().playhead;
    before.until((state) => state.playhead > since + ms(300));
    before.app.actions.play(false);
    atRest(before);
    before.app.save();
    expect(before.state().notice).toBeNull();
    // The address must not lead a reload to another run.
    expect(before.address.fragment).toBe('');
    before.app.stop();
    const after = openTheatre({ saved: before.saved });
    atRest(after);
    expect(after.state().run).toEqual(before.state().run);
    expect(after.state().playhead).toBe(before.state().playhead);
    expect(after.state().slice.traceHash).toBe(before.state().slice.traceHash);
  });

  test('is written once, not every three seconds, and gives way to a smaller one', () => {
    const saved = new Map<string, string>();
    let written = 0;
    const set = saved.set.bind(saved);
    saved.set = (key, value) => {
      if (value.length > 16_000) written++;
      return set(key, value);
    };
    const theatre = freePlay(saved);
    theatre.app.actions.openFile(JSON.stringify(LARGE));
    theatre.until((state) => state.scenario.name === 'large');
    for (let i = 0; i < 5; i++) theatre.app.save();
    expect(written).toBe(1);
    theatre.app.actions.openFile(JSON.stringify(mumbai));
    theatre.until((state) => state.scenario.name === 'mumbai');
    theatre.app.save();
    expect([...saved.values()].every((text) => text.length < 16_000)).toBe(true);
    expect(theatre.address.fragment).not.toBe('');
  });

  test('has no link, and its file opens as the same run', () => {
    const theatre = freePlay();
    theatre.app.actions.openFile(JSON.stringify(LARGE));
    theatre.until((state) => state.scenario.name === 'large');
    theatre.app.actions.cut(ISLAND);
    theatre.until((state) => state.slice.groups.length === 2);
    expect(theatre.app.actions.link({}).fragment).toBe('');
    expect(theatre.state().notice).toBeNull();
    const { run } = theatre.state();
    const opened = openText(JSON.stringify(run));
    expect(opened.ok && opened.link.run).toEqual(run);
  });
});

test('what compresses well but is too much to inflate gets no link that nobody could open', () => {
  const heal = { kind: 'heal', at: 1, fibres: mumbai.fibres.map(({ id }) => id) } as const;
  const timeline = Array.from({ length: 4000 }, () => ({ ...heal, fibres: [...heal.fibres] }));
  const run = runOf({ scenario: { ...mumbai, timeline } });
  const moment = { playhead: 1, prefixHash: null, firstContradiction: null, language: null };
  expect(encodeLink({ run, ...moment })).toMatchObject({ problem: { kind: 'too-large' } });
});

describe('files', () => {
  const tooLarge = { key: 'file', parameters: { kind: 'too-large', limit: LIMITS.text } };

  test('too long to be read are not parsed, whatever they hold', () => {
    const parse = vi.spyOn(JSON, 'parse');
    const blank = ' '.repeat(LIMITS.text);
    for (const text of [JSON.stringify(mumbai), JSON.stringify(runOf({}))]) {
      expect(openText(text + blank)).toMatchObject({ ok: false, notice: tooLarge });
    }
    expect(parse).not.toHaveBeenCalled();
    parse.mockRestore();
  });

  test('are weighed before they are read', async () => {
    const theatre = freePlay();
    const arrayBuffer = vi.fn(() => new Blob([JSON.stringify(mumbai)]).arrayBuffer());
    await theatre.app.actions.openTextFile({ size: 5e9, arrayBuffer });
    expect(arrayBuffer).not.toHaveBeenCalled();
    expect(theatre.state().notice).toMatchObject(tooLarge);
    const scenario = { ...mumbai, name: 'weighed' };
    await theatre.app.actions.openTextFile(new Blob([JSON.stringify(scenario)]));
    theatre.until((state) => state.scenario.name === 'weighed');
  });

  test('that cannot be read are told of', async () => {
    const theatre = freePlay();
    const arrayBuffer = () => Promise.reject(new Error('gone'));
    await theatre.app.actions.openTextFile({ size: 5, arrayBuffer });
    expect(theatre.state().notice).toMatchObject({ key: 'file', parameters: { kind: 'damaged' } });
  });
});

describe('a link of another engine', () => {
  const hands = [
    { kind: 'cut', at: ms(1600), fibres: ISLAND } as const,
    pay(ms(2600), 'asha', 400),
    pay(ms(2700), 'ravi', 300),
  ].map((hand) => ({ ...hand }));
  const violated = runOf({ mode: 'ap', interventions: hands });
  const clean = runOf({ mode: 'cp', interventions: hands });

  function opened(run: Run, engineRevision: number, firstContradiction: number | null): Theatre {
    const link = { playhead: ms(3500), prefixHash: 1, firstContradiction, language: null };
    const encoded = encodeLink({ run: { ...run, engineRevision }, ...link });
    if (!encoded.ok) throw new Error(encoded.problem.kind);
    const theatre = openTheatre({ fragment: encoded.value });
    atRest(theatre);
    return theatre;
  }
  const said = (...parameters: Parameters<typeof opened>): string => {
    const { notice } = opened(...parameters).state();
    return notice?.key === 'otherRevision' ? revisionText(en, notice.parameters) : '';
  };
  const newer = ENGINE_REVISION + 1;

  test('tells every way in which the verdict came out', () => {
    expect(said(violated, newer, ms(14_100))).toBe(
      'Made with a newer engine. Replayed here: first violation at 2.7\u00a0s (was 14.1\u00a0s).',
    );
    expect(said(violated, newer, null)).toBe(
      'Made with a newer engine. Replayed here: first violation at 2.7\u00a0s (was none).',
    );
    expect(said(clean, newer, ms(14_100))).toBe(
      'Made with a newer engine. Replayed here: no violation (was 14.1\u00a0s).',
    );
    expect(said(clean, newer, null)).toBe(
      'Made with a newer engine. Replayed here: no violation, as before.',
    );
  });

  test('has a word for everything that the engine does otherwise', () => {
    const told: Readonly<Record<Difference, string>> = en.differences;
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
    expect(differencesSince(4, mumbai, many)).toEqual([]);
    expect(new Set(all)).toEqual(new Set(Object.keys(told)));
  });

  test('names what the engine does otherwise since, as far as this run meets it', () => {
    const storm = { kind: 'storm', at: ms(1700), fibres: ISLAND, duration: ms(500) } as const;
    const quorums = runOf({ mode: 'tunable', interventions: [storm, ...hands] });
    expect(said(quorums, 2, null)).toMatch(
      /^Made with an older engine\. Replayed here: .* New since then: reads ask the nearest replicas; read repair finishes before a read is answered; a message that a cable loses is retransmitted\.$/,
    );
    expect(said(clean, 2, null)).toBe(
      'Made with an older engine. Replayed here: no violation, as before.',
    );
  });

  test('that comes out to the last event as it was says just that', () => {
    const theatre = openTheatre({});
    const simulation = createSimulation(clean);
    simulation.runUntil(ms(3500));
    const link = { playhead: ms(3500), prefixHash: simulation.prefixHash() };
    const encoded = encodeLink({ run: { ...clean, engineRevision: 2 }, ...link });
    theatre.app.actions.openLink(encoded.ok ? encoded.value : '');
    atRest(theatre);
    const { notice } = theatre.state();
    expect(notice && revisionText(en, notice.parameters)).toBe(
      'Made with an older engine. Here it runs exactly as it did.',
    );
  });

  test('is a run of this engine once it was replayed, on screen and in the next link', () => {
    const theatre = opened(violated, newer, null);
    expect(theatre.state().run.engineRevision).toBe(ENGINE_REVISION);
    const next = decodeLink(theatre.app.actions.link({}).fragment);
    expect(next.ok && next.value.run.engineRevision).toBe(ENGINE_REVISION);
    const again = openTheatre({ fragment: theatre.app.actions.link({}).fragment });
    atRest(again);
    expect(again.state().notice).toBeNull();
  });
});
