/** Bundles all lesson-related messages into one lazy chunk. */
import { hiLatn as card } from '../card/hi-latn.ts';
import { figures, hiLatn as lessons } from '../lessons/hi-latn.ts';
import { hiLatn as around } from './hi-latn.ts';

export const hiLatn = { ...around, ...card, lessons, figures };
