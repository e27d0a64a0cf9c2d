/**
 * The classic scenes: short lessons that reproduce well-known figures from papers and books. Share
 * links refer to them by id.
 */
import type { Lesson } from '../../../formats/lesson/types.ts';
import { electionLesson, splitVoteLesson } from './elections.ts';
import { raftFigure8Lesson } from './figure-8.ts';
import { matchResultLesson } from './match-result.ts';
import { capProofLesson } from './proof.ts';
import { strictQuorumLesson } from './strict-quorum.ts';
import { twoLeadersLesson } from './two-leaders.ts';

export const CLASSIC_SCENES: readonly Lesson[] = [
  capProofLesson,
  matchResultLesson,
  strictQuorumLesson,
  electionLesson,
  splitVoteLesson,
  twoLeadersLesson,
  raftFigure8Lesson,
];
