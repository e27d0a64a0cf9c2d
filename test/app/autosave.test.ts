import { expect, test } from 'vitest';
import { blankRun } from '../../src/app/run/initial.ts';
import { Autosave } from '../../src/app/autosave.ts';
import type { Storage } from '../../src/app/state/storage.ts';
import * as workshop from '../../src/app/lazy-code.ts';
import { fakeStorage } from '../ports/storage.ts';

const interventions = Array.from({ length: 100 }, (_, index) => ({
  kind: 'heal' as const,
  at: 2_000_000 + index,
  fibres: ['harbour'],
}));
const RUNS = [7, 8].map((seed) => ({ ...blankRun('mumbai', seed), interventions }));

function openTab(storage: Storage, tabStorage: Storage) {
  const keeper = new Autosave({ storage, tabStorage });
  return {
    /** Saves the run with this seed. An empty URL `fragment` means that the run is too large for a share link. */
    save: (seed: number, playhead: number, fragment = '') => {
      const text = fragment === '' ? workshop.runFileText(RUNS[seed - 7]!) : '';
      keeper.saveRun({ id: seed, fragment, playhead, text }, playhead !== keeper.run?.playhead);
    },
    left: () => {
      const link = keeper.run && workshop.openStored(keeper.run);
      return link && { seed: link.run.seed, playhead: link.playhead };
    },
  };
}

/** A storage capacity too small to hold the saved run. */
const FULL = 1_000;

test('when shared storage is full, a tab saves its run in per-tab storage and deletes the outdated shared copy', () => {
  const [shared, tab] = [fakeStorage(new Map(), FULL), fakeStorage()];
  shared.setItem('cap-local-run', 'an older run');
  openTab(shared, tab).save(7, 5_000_000);
  expect(openTab(shared, tab).left()).toEqual({ seed: 7, playhead: 5_000_000 });
  expect(openTab(shared, fakeStorage()).left()).toBeNull();
  expect(shared.getItem('cap-local-run')).toBe('');
});

test('if per-tab storage is full, an autosaved run is restored from the storage shared by all tabs', () => {
  const [shared, tab] = [fakeStorage(), fakeStorage(new Map(), FULL)];
  openTab(shared, tab).save(7, 5_000_000);
  expect(openTab(shared, tab).left()).toEqual({ seed: 7, playhead: 5_000_000 });
});

test('autosaving a small run in one tab does not delete a large run that another tab autosaved', () => {
  const shared = fakeStorage();
  openTab(shared, fakeStorage()).save(7, 5_000_000);
  const kept = shared.getItem('cap-local-run');
  expect(kept).toContain('"seed":7');
  openTab(shared, fakeStorage()).save(8, 1_000_000, '1.short');
  expect(shared.getItem('cap-local-run')).toBe(kept);
});

test('when two tabs have saved runs, a new tab restores the run whose playhead moved most recently', () => {
  const shared = fakeStorage();
  const [first, second] = [openTab(shared, fakeStorage()), openTab(shared, fakeStorage())];
  const anotherDay = () => openTab(shared, fakeStorage()).left();
  first.save(7, 5_000_000);
  second.save(8, 1_000_000);
  expect(anotherDay()).toEqual({ seed: 8, playhead: 1_000_000 });
  // The first tab saves again at an unchanged playhead. That must not overwrite the second tab's more recent run.
  first.save(7, 5_000_000);
  expect(anotherDay()).toEqual({ seed: 8, playhead: 1_000_000 });
  first.save(7, 6_000_000);
  expect(anotherDay()).toEqual({ seed: 7, playhead: 6_000_000 });
});
