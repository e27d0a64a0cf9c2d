import { expect, test } from 'vitest';
import {
  createDraft,
  shownRoundTrip,
} from '../../../../../src/features/test-layout/round-trips/state/decision-draft.ts';

test('a typed round trip replaces both directions of a pasted table', () => {
  const draft = createDraft();
  draft.read(',A,B\nA,1,20\nB,22,1');
  const shown = () => shownRoundTrip(draft.store.getState().file, 0, 1);
  expect(shown()).toBe(21);
  draft.setRoundTrip(0, 1, 50);
  expect(shown()).toBe(50);
});
