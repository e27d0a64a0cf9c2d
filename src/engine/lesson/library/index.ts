/** The built-in lessons, in the order in which they are taught. Links name them by id. */
import type { Lesson } from '../types.ts';
import { boards, likes } from './data.ts';
import { lock, quorum, sunny } from './prices.ts';
import { always, pending, refuse, story } from './rules.ts';
import { beat, down } from './silence.ts';

export const LESSONS: readonly Lesson[] = [
  refuse,
  always,
  likes,
  boards,
  pending,
  sunny,
  quorum,
  lock,
  down,
  beat,
  story,
];
