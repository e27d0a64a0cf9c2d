/** Bundles all lesson-related messages into one lazy chunk. */
import { hi as card } from '../card/hi.ts';
import { figures, hi as lessons } from '../lessons/hi.ts';
import { hi as around } from './hi.ts';

export const hi = { ...around, ...card, lessons, figures };
