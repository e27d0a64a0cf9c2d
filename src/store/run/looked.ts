/** What the page looks at, for the screen. */
export { CHANGES, isAbout, keptBy, lookedAt, lookingAt, sights } from '../../worker/run/looked.ts';
import type { Phone } from '../../worker/run/slice-types.ts';

/** Whether a phone still waits for an answer, about what is looked at or anything else. */
export const isWaiting = ({ last, waits }: Phone): boolean => last?.outcome === null || !!waits;

export type { KeptName, LookedAt } from '../../worker/run/looked.ts';
