import { describe, expect, test, vi } from 'vitest';
import { LIMITS } from '../../../src/engine/validation/limits.ts';
import { ENGINE_REVISION } from '../../../src/engine/internal.ts';
import type { Run } from '../../../src/engine/internal.ts';
import { mumbai } from '../../../src/engine/scenario/library/mumbai.ts';
import { encodeLink } from '../../../src/formats/link/link.ts';
import { parseRunFileText } from '../../../src/app/persistence/documents.ts';
import { en as editorText } from '../../../src/ui/text/editor/en.ts';
import { en as words } from '../../../src/ui/text/en.ts';
import { en as problems } from '../../../src/ui/text/problems/en.ts';
import { linkOrFileNoticeText } from '../../../src/ui/wording/problem-text.ts';
import { ISLAND, ms, pay, runOf, simulated } from '../../engine/runs.ts';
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
    const opened = parseRunFileText(JSON.stringify(run));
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
      expect(parseRunFileText(text + blank)).toMatchObject({ ok: false, notice: tooLarge });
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
  const noticeOf = (harness: AppHarness): string =>
    linkOrFileNoticeText({ words, text: editorText, problems }, harness.state().notice!);
  const newer = ENGINE_REVISION + 1;

  test.each([
    [violated, ms(14_100), 'first violation at 2.7\u00a0s (was 14.1\u00a0s).'],
    [violated, null, 'first violation at 2.7\u00a0s (was none).'],
    [clean, ms(14_100), 'no violation (was 14.1\u00a0s).'],
    [clean, null, 'no violation, as before.'],
  ])('the notice for a newer engine compares the first violations: case %#', (run, was, text) => {
    expect(noticeOf(opened(run, newer, was))).toBe(
      `Made with a newer engine. Replayed here: ${text}`,
    );
  });

  test.each([
    [newer, 'Made with a newer engine. Here it runs exactly as it did.'],
    // The hash does not cover measures, which may have changed.
    [ENGINE_REVISION - 1, problems.olderEngine],
  ])('a link of revision %i has a notice although its hash matches', (engineRevision, text) => {
    const link = { playhead: ms(3500), prefixHash: simulated(clean, ms(3500)).prefixHash() };
    const harness = openAppHarness({
      fragment: fragmentOf({ run: { ...clean, engineRevision }, ...link }),
    });
    atRest(harness);
    expect(noticeOf(harness)).toBe(text);
  });

  test('a file of an older engine has the notice, and keeps its own warning', () => {
    const harness = freePlay();
    const file = JSON.stringify({ ...clean, engineRevision: 2 });
    const noticeFor = (text: string): string => {
      harness.app.actions.openFile(text);
      harness.until(({ notice }) => notice?.key === 'olderEngine');
      return noticeOf(harness);
    };
    expect(noticeFor(file)).toBe(problems.olderEngine);
    expect(noticeFor(file.replace('{', '{"seed":99,'))).toMatch(/may differ\. .*seed/);
  });

  test('the opened run, and any link shared from it, is stamped with the current engine revision', () => {
    const harness = opened(violated, newer, null);
    expect(harness.state().run.engineRevision).toBe(ENGINE_REVISION);
    expect(linkOf(harness).run.engineRevision).toBe(ENGINE_REVISION);
    const again = openAppHarness({ fragment: harness.app.actions.link({}).fragment });
    atRest(again);
    expect(again.state().notice).toBeNull();
  });
});
