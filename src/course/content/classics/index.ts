/**
 * The classic scenes: short lessons that reproduce well-known figures from papers and books. Share
 * links refer to them by id.
 */
import type { Lesson } from '../../../formats/lesson/types.ts';
import { election, splitVote } from './elections.ts';
import { figure8 } from './figure-8.ts';
import { matchResult } from './match-result.ts';
import { proof } from './proof.ts';
import { strictQuorum } from './strict-quorum.ts';
import { twoLeaders } from './two-leaders.ts';

export const CLASSIC_SCENES: readonly Lesson[] = [
  proof,
  matchResult,
  strictQuorum,
  election,
  splitVote,
  twoLeaders,
  figure8,
];
