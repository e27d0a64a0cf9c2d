import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { decodeFragment } from '../../../src/app/persistence/documents.ts';
import { buildSetIntervention } from '../../../src/app/run/fault-settings.ts';
import type { UntimedIntervention } from '../../../src/app/state/state.ts';
import { repairsForActiveFaults } from '../../../src/engine/simulation/repair-all.ts';
import { openAppHarness, type AppHarness } from '../../app/app-harness.ts';
import { simulated } from '../../engine/runs.ts';

const BROKEN: readonly UntimedIntervention[] = [
  { kind: 'cut', fibres: ['harbour', 'airoli'] },
  { kind: 'crash', host: 'worli' },
  { kind: 'pause', host: 'bkc' },
  { kind: 'skew', host: 'vashi', offset: 2_000_000 },
  buildSetIntervention('disk', 'andheri', 20_000),
  buildSetIntervention('loss', 'coast-road', 0.2),
  buildSetIntervention('extra', 'coast-road', 100_000),
  { kind: 'block', pairs: [['worli', 'bkc']] },
  { kind: 'hold', pairs: [['bkc', 'worli']] },
];

function freePlay(): AppHarness {
  const harness = openAppHarness();
  harness.app.actions.skipOpening();
  harness.until(({ guided, seekStatus }) => guided === null && seekStatus === null);
  harness.app.actions.play(false);
  return harness;
}

/** Waits until the run has `count` interventions and the summary and frame reflect them. */
function settle(harness: AppHarness, count: number): void {
  harness.until(({ run }) => run.interventions.length === count);
  harness.frames(40);
}

function pendingRepairs(harness: AppHarness): UntimedIntervention[] {
  const { run, playhead } = harness.state();
  const simulation = simulated(run, playhead);
  return repairsForActiveFaults(simulation);
}

test('“Repair” fixes all faults as a single undoable step', async () => {
  await fc.assert(
    fc.property(fc.shuffledSubarray([...BROKEN], { minLength: 2 }), (faults) => {
      const harness = freePlay();
      const { actions } = harness.app;
      faults.forEach((fault, i) => {
        actions.intervene(fault);
        settle(harness, i + 1);
      });
      const broken = pendingRepairs(harness);
      expect(broken).toHaveLength(faults.length);
      actions.repairAll();
      settle(harness, 2 * faults.length);
      expect(pendingRepairs(harness)).toEqual([]);
      expect(harness.state().notice).toMatchObject({ key: 'mended', action: 'undo' });
      const { run, playhead, summary } = harness.state();
      expect(new Set(run.interventions.slice(faults.length).map(({ at }) => at)).size).toBe(1);
      const again = simulated(run, playhead);
      expect(again.traceHash()).toBe(summary.traceHash);

      actions.undo();
      settle(harness, faults.length);
      expect(pendingRepairs(harness)).toEqual(broken);
      expect(harness.state().notice).toMatchObject({ key: 'undone', parameters: { kind: 'mend' } });
      actions.redo();
      settle(harness, 2 * faults.length);
      expect(harness.state().run).toEqual(run);
      expect(pendingRepairs(harness)).toEqual([]);
    }),
    { numRuns: 6 },
  );
});

test('“Repair” also repairs a fault that was injected immediately beforehand', () => {
  const harness = freePlay();
  const { actions } = harness.app;
  actions.intervene({ kind: 'cut', fibres: ['harbour', 'airoli'] });
  actions.intervene({ kind: 'pause', host: 'bkc' });
  // No frame runs between this crash and the repair.
  actions.intervene({ kind: 'crash', host: 'worli' });
  actions.repairAll();
  actions.repairAll();
  harness.until(({ run }) => run.interventions.length === 6);
  expect(pendingRepairs(harness)).toEqual([]);
  harness.frames(40);
  expect(harness.state().run.interventions).toHaveLength(6);
  expect(harness.state().notice).toMatchObject({ key: 'nothingBroken' });
});

test('when the only fault is a storm (temporary packet loss), “Repair” reports nothing to repair', () => {
  const harness = freePlay();
  const { actions } = harness.app;
  actions.repairAll();
  harness.until(({ notice }) => notice !== null);
  expect(harness.state().notice).toEqual({ key: 'nothingBroken', parameters: { storm: 0 } });
  actions.intervene({ kind: 'storm', fibres: ['harbour'], duration: 5_000_000 });
  settle(harness, 1);
  actions.repairAll();
  harness.until(({ notice }) => notice?.key === 'nothingBroken');
  expect(harness.state().notice).toEqual({ key: 'nothingBroken', parameters: { storm: 1 } });
  expect(harness.state().run.interventions).toHaveLength(1);
});

test('when the only fault is a crashed host, “Repair” shows the notice for restarting that host', () => {
  const harness = freePlay();
  const { actions } = harness.app;
  actions.intervene({ kind: 'crash', host: 'worli' });
  settle(harness, 1);
  actions.repairAll();
  settle(harness, 2);
  expect(harness.state().notice).toMatchObject({
    key: 'handDone',
    intervention: { kind: 'restart', host: 'worli' },
  });
});

test('a share link copied right after an intervention, undo or redo never carries an outdated trace hash', () => {
  const harness = freePlay();
  const { actions } = harness.app;
  actions.link({});
  const honest = (): void => {
    let linksWithHash = 0;
    for (let i = 0; i < 12; i++) {
      const opened = decodeFragment(actions.link({}).fragment);
      if (!opened.ok) throw new Error('a bad link');
      const { run, playhead, prefixHash } = opened.link;
      if (prefixHash !== null) {
        linksWithHash++;
        expect(simulated(run, playhead).prefixHash()).toBe(prefixHash);
      }
      harness.frame();
    }
    // The test would prove nothing if no share link had a hash.
    expect(linksWithHash).toBeGreaterThan(0);
  };
  actions.intervene({ kind: 'crash', host: 'worli' });
  honest();
  for (const act of [actions.undo, actions.redo]) {
    act();
    honest();
  }
});
