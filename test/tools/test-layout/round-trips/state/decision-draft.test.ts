import { expect, test } from 'vitest';
import { planLayoutChange } from '../../../../../src/tools/model.ts';
import { resolved } from '../../../model/decision/measured.ts';
import {
  createDecisionDraft,
  serializeDecisionFile,
  shownRoundTrip,
} from '../../../../../src/tools/test-layout/round-trips/state/decision-draft.ts';

test('a typed round trip replaces both directions of a pasted table', () => {
  const draft = createDecisionDraft();
  draft.read(',A,B\nA,1,20\nB,22,1');
  const shown = () => shownRoundTrip(draft.store.getState().file, 0, 1);
  expect(shown()).toBe(21);
  draft.setRoundTrip(0, 1, 50);
  expect(shown()).toBe(50);
});

test('applying a witness and removing it, with reloads between, never changes the hours that were typed', () => {
  const draft = createDecisionDraft();
  const file = () => draft.store.getState().file;
  const hours = { siteIsolated: 4, pairPartitioned: 2, slow: 1, storm: 0, siteLost: 8 };
  draft.read('A,B,20');
  draft.edit({ hours });
  for (let round = 0; round < 2; round++) {
    draft.applyChange(planLayoutChange(resolved(file()).decision, 'RAFT')!.decision);
    draft.read(serializeDecisionFile(file()));
    expect(file().hours).toEqual(hours);
    expect(resolved(file()).decision.hours).toEqual({
      ...hours,
      siteIsolated: 6,
      pairPartitioned: 6,
      siteLost: 12,
    });
    draft.removeSite(2);
    expect([file().hours, resolved(file()).decision.hours]).toEqual([hours, hours]);
  }
});
