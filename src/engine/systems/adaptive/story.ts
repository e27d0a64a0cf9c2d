import type { Readings } from '../../reading/types.ts';
import { ms } from '../../scenario/common.ts';
import { ideallyZero } from '../controls.ts';
import { on } from '../story.ts';
import type { SystemStory, Try, TryStep } from '../story.ts';
import { READINGS } from './claims.ts';
import { FROM_DELHI, PEAK } from './scenario.ts';

const WITHOUT_POLICY = { strategy: 'quorum' };

export const STORY_READINGS: Readings = {
  'quorum-answered': { ...READINGS.answered, ...WITHOUT_POLICY },
  'quorum-stale': { ...READINGS.stale, ...WITHOUT_POLICY },
  unanswered: { measure: 'unanswered', unit: 'count' },
  'delhi-unanswered': { measure: 'unanswered', site: 'delhi', unit: 'count' },
  'mumbai-changes': { measure: 'policyChanges', host: 'mumbai-*', unit: 'count' },
  'delhi-lately': { ...READINGS.answered, site: 'delhi', last: ms(500) },
};

/** The demos of a chapter are equally long, so that their rows count the same requests. */
const demo = (id: string, strategy: string, ...steps: TryStep[]): Try => ({
  id,
  strategy,
  from: PEAK,
  mechanism: { view: 'queue', id },
  steps: [...steps, { after: ms(8000) }],
  endings: [{ say: `end.${id}` }],
});

const oneWay = (id: string, strategy: string, ...steps: TryStep[]): Try => ({
  ...demo(id, strategy, { action: { kind: 'block', pairs: FROM_DELHI }, say: 'say.one-way' }, ...steps),
  chapter: 'one-way',
  from: ms(1500),
  mechanism: { view: 'lanes', id, from: 'partition' },
});

export const STORY: SystemStory = {
  chapters: [
    { id: 'peak', columns: ['unanswered', 'stale'].map(ideallyZero) },
    { id: 'one-way', columns: ['delhi-unanswered', 'stale'].map(ideallyZero) },
  ],
  tries: [
    demo('quorum', 'quorum', { say: 'try.quorum.1' }, on('try.quorum.2', ['unanswered', '>=', 100])),
    demo('one', 'one', { say: 'try.one.1' }, on('try.one.2', ['stale', '>=', 1])),
    demo('peak', 'by-load', { say: 'try.peak.1' }, on('try.peak.2', ['mumbai-changes', '>=', 6])),
    oneWay('blind', 'by-silence', on('try.blind.2', ['changes', '>=', 6]), on('try.blind.3', ['delhi-unanswered', '>=', 100], ['delhi-changes', 'is', 0])),
    oneWay('late', 'by-lateness', on('try.late.2', ['delhi-changes', '>=', 3]), on('try.late.3', ['delhi-lately', 'is', 1], ['stale', '>=', 10])),
  ],
  endings: [{ if: [['changes', '>=', 1]], say: 'end.changes' }, { say: 'end.no-change' }],
};
