import { describe, expect, test } from 'vitest';
import { mumbai } from '../../src/engine/scenario/library/mumbai.ts';
import { editorOf } from '../../src/playground/editor/state/editing.ts';
import { ms } from '../engine/runs.ts';
import { LARGE } from '../worker/large.ts';
import { openAppHarness, freePlay } from './app-harness.ts';
import type { AppHarness } from './app-harness.ts';

function openTab(saved: Map<string, string>): AppHarness {
  const harness = freePlay({ saved });
  harness.app.actions.play(false);
  return harness;
}

function rest(harness: AppHarness): void {
  harness.until(({ seekStatus }) => seekStatus === null);
  harness.app.actions.play(false);
  harness.until(
    ({ summary, playhead, seekStatus }) => seekStatus === null && summary.time === playhead,
  );
  harness.frames(20);
}

function reloaded({ app, saved, tab, address }: AppHarness): AppHarness {
  app.stop();
  const harness = openAppHarness({ saved, tab, ...address });
  rest(harness);
  return harness;
}

describe('two browser tabs with the app open', () => {
  test('each tab restores its own run after a reload, even a run that is too large for a share link', () => {
    const saved = new Map<string, string>();
    const first = openTab(saved);
    const second = openTab(saved);
    first.app.actions.openFile(JSON.stringify({ ...LARGE, name: 'first' }));
    second.app.actions.openFile(JSON.stringify({ ...LARGE, name: 'second' }));
    for (const harness of [first, second]) rest(harness);
    first.app.actions.cut(['harbour']);
    rest(first);
    second.app.actions.seekAndPause(ms(1050));
    rest(second);
    for (const harness of [first, second]) {
      const { run, playhead } = harness.state();
      expect(reloaded(harness).state()).toMatchObject({ run, playhead });
    }
  });

  test('preferences changed in either tab are merged', () => {
    const saved = new Map<string, string>();
    const first = openTab(saved);
    const second = openTab(saved);
    first.app.actions.setTheme('dark');
    second.app.actions.setLanguage('hi');
    first.app.save();
    second.app.actions.setSound(true);
    const third = openAppHarness({ saved });
    expect(third.state()).toMatchObject({ theme: 'dark', language: 'hi', sound: true });
    first.app.actions.setTheme('system');
    second.app.save();
    expect(openAppHarness({ saved }).state()).toMatchObject({ theme: 'system', language: 'hi' });
  });

  test('the next visit restores the run of the tab that was last used, even if an idle tab was closed after it', () => {
    const saved = new Map<string, string>();
    const idle = openTab(saved);
    rest(idle);
    idle.app.save();
    const busy = openTab(saved);
    busy.app.actions.cut(['harbour']);
    rest(busy);
    const { run, playhead } = busy.state();
    busy.app.stop();
    idle.frames(500);
    idle.app.stop();
    const next = openAppHarness({ saved });
    rest(next);
    expect(next.state()).toMatchObject({ run, playhead });
  });

  test('running a scenario from the editor in one tab keeps the other tab’s unsaved draft', () => {
    const saved = new Map<string, string>();
    const first = openTab(saved);
    const second = openTab(saved);
    const one = editorOf(first.app);
    const other = editorOf(second.app);
    one.edit(null, (draft) => ({ ...draft, name: 'one' }));
    other.edit(null, (draft) => ({ ...draft, name: 'other' }));
    one.markAsRun();
    expect(editorOf(openAppHarness({ saved }).app).store.getState().draft.name).toBe('other');
    expect(editorOf(reloaded(second).app).store.getState().draft.name).toBe('other');
  });
});

test('if a run does not fit in storage, the next visit does not restore an older one instead', () => {
  const saved = new Map<string, string>();
  const harness = openTab(saved);
  harness.app.actions.openFile(JSON.stringify({ ...LARGE, name: 'older' }));
  rest(harness);
  harness.app.save();
  for (const place of [saved, harness.tab]) {
    const set = place.set.bind(place);
    place.set = (key, value) => {
      if (value.length > 16_000) throw new DOMException('full', 'QuotaExceededError');
      return set(key, value);
    };
  }
  harness.app.actions.openFile(JSON.stringify({ ...LARGE, name: 'newer' }));
  rest(harness);
  harness.app.save();
  const next = openAppHarness({ saved });
  rest(next);
  expect(next.state().scenario.name).toBe(mumbai.name);
  expect(next.state().fatalError).toBeNull();
});
