import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { DECISION_LIMITS, DEFAULT_PRICES } from '../../../../../src/tools/model.ts';
import {
  createDecisionDraft,
  serializeDecisionFile,
  encodeDecision,
} from '../../../../../src/tools/test-layout/round-trips/state/decision-draft.ts';
import { forAll } from '../../../../for-all.ts';
import { sized } from '../../../../tiers.ts';

type Draft = ReturnType<typeof createDecisionDraft>;
type Action = (draft: Draft) => void;

const fileOf = (draft: Draft) => draft.store.getState().file;
const name = fc.oneof(
  fc.string({ unit: 'binary', minLength: 1, maxLength: 8 }),
  fc.constantFrom('```', '// x', 'a\u00a0b', 'a\tb', '“a”', '2 s', 'क'.repeat(60), 'x'.repeat(61)),
);
/** Mostly within the limit, and sometimes at it or past it. */
const upTo = (most: number) =>
  fc.oneof(fc.double({ min: 0, max: most, noNaN: true }), fc.constantFrom(most, most + 1));

const action = fc.oneof<fc.Arbitrary<Action>[]>(
  name.map((id) => (draft) => draft.addSite(id)),
  fc.nat(18).map((n) => (draft) => {
    for (let i = 0; i < n; i++) draft.addSite(`${i}`.padEnd(60, 'ठ'));
  }),
  fc.constant((draft) => draft.removeSite(0)),
  name.map((id) => (draft) => draft.read(`Goa,"${id}",20`)),
  upTo(DECISION_LIMITS.roundTripMs).map((ms) => (draft) => {
    for (const i of fileOf(draft).sites.keys())
      for (let j = 0; j <= i; j++) draft.setRoundTrip(i, j, ms / (1 + i * j));
  }),
  upTo(DECISION_LIMITS.deadline).map(
    (time) => (draft) => draft.edit({ deadline: Math.round(time) }),
  ),
  upTo(8760).map(
    (off) => (draft) => draft.edit({ hours: { ...fileOf(draft).hours, siteIsolated: off } }),
  ),
  upTo(1e12).map((margin) => (draft) => draft.edit({ prices: { ...DEFAULT_PRICES, margin } })),
  fc.constant((draft) => draft.edit({ levels: [] })),
);

test('whatever is done in the form, its file and its link read back equal', async () => {
  await forAll(sized(100, 2000), fc.array(action, { minLength: 1, maxLength: 6 }), (actions) => {
    const draft = createDecisionDraft();
    for (const act of actions) act(draft);
    const file = fileOf(draft);
    const fromFile = createDecisionDraft();
    const fromLink = createDecisionDraft();
    fromFile.read(serializeDecisionFile(file));
    fromLink.readLink(encodeDecision(file));
    for (const { store } of [fromFile, fromLink])
      expect(store.getState()).toEqual(expect.objectContaining({ file, problem: null }));
  });
});

test('a site past the limit is refused, with the limit', () => {
  const draft = createDecisionDraft();
  for (let i = 0; i < DECISION_LIMITS.sites; i++) draft.addSite(`site ${i}`);
  expect(fileOf(draft).sites).toHaveLength(DECISION_LIMITS.sites);
  expect(draft.store.getState().problem).toMatchObject({ parameters: { limit: 16 } });
});
