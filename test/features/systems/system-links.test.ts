import { expect, it } from 'vitest';
import { BUILT_IN_SYSTEMS } from '../../../src/engine/internal.ts';
import { en } from '../../../src/i18n/card/en.ts';
import { INTERVIEW_DEMOS, INTERVIEW_SYSTEMS } from '../../../src/features/learn/interview-page.tsx';

const builtIn = BUILT_IN_SYSTEMS.map(({ scenario }) => scenario.name);
const named = [
  ...Object.keys(en.card.chose),
  ...[...Object.values(INTERVIEW_DEMOS), ...Object.values(INTERVIEW_SYSTEMS).flat()].flatMap(
    (one) => ('system' in one ? [one.system] : []),
  ),
];

it('the CAP summary sheet and the interview answers link only to systems that exist', () => {
  expect(named.filter((id) => !builtIn.includes(id))).toEqual([]);
});

it('every system is mentioned on the CAP summary sheet or in the answer to a practice interview question', () => {
  expect(builtIn.filter((id) => !named.includes(id))).toEqual([]);
});
