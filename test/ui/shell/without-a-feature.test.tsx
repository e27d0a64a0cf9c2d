/** A browser test of `npm run prove` also builds the page without the products' folders. */
import { act, screen } from '@testing-library/react';
import { afterEach, expect, test, vi } from 'vitest';
import { renderFailureStore } from '../../../src/ui/kit/guard.tsx';
import { allPages, installFeatures } from '../../../src/ui/kit/registry.ts';
import { FEATURES, FEATURE_BY_NAME } from '../../../src/entries/features.ts';
import { stubTaskWorkers } from '../../ports/task-workers.ts';
import { playThrough, renderAt } from './render-app.tsx';
import { FEATURE_ENTRIES } from './feature-entries.ts';

stubTaskWorkers(() => ({ send: () => undefined, close: () => undefined }));
afterEach(() => installFeatures(FEATURES));

test.each(Object.entries(FEATURE_ENTRIES))(
  'without the feature %s, the app runs and nothing leads there',
  async (name, entry) => {
    const { pages: removed = [] } = FEATURE_BY_NAME[name]!;
    installFeatures(FEATURES.filter((feature) => feature !== FEATURE_BY_NAME[name]));
    // A bookmark of the removed page is an ordinary first visit.
    const ui = await renderAt(`?${removed[0]!.address}`);
    const expectNoEntry = async (where: string): Promise<void> => {
      // A part that has loaded may ask for its own sentences and parts.
      for (let depth = 0; depth < 3; depth++) await act(() => vi.dynamicImportSettled());
      const links = removed.flatMap(({ address }) => [
        ...document.querySelectorAll(`a[href^="?${address}"]`),
      ]);
      const controls = ['button', 'radio'].flatMap((role) =>
        screen.queryAllByRole(role, { name: entry }),
      );
      expect(
        [...links, ...controls].map(({ outerHTML }) => outerHTML),
        where,
      ).toEqual([]);
      expect(renderFailureStore.getState().failures, where).toEqual([]);
    };

    playThrough(ui);
    await screen.findByRole('dialog');
    await expectNoEntry('the end of the opening');
    act(() => ui.actions.skipOpening());
    ui.settle();
    await ui.openPanel('inspect');
    await expectNoEntry('Inspect');
    for (const { id } of allPages()) {
      await ui.openPanel(id);
      await expectNoEntry(id);
    }
  },
);
