/** The built-in lessons in teaching order. Share links refer to them by id. */
import type { Lesson } from '../../../formats/lesson/types.ts';
import { departureBoardsLesson, likesLesson } from './data.ts';
import { quorumIsNotLockLesson, quorumLesson, latencyCostLesson } from './tradeoffs.ts';
import { alwaysAnswerLesson, refuseRequestsLesson, introLesson } from './modes.ts';
import { pendingPaymentLesson } from './pending.ts';
import { beatTheTheoremLesson, crashOrPartitionLesson } from './silence.ts';

export const LESSONS: readonly Lesson[] = [
  refuseRequestsLesson,
  alwaysAnswerLesson,
  likesLesson,
  departureBoardsLesson,
  pendingPaymentLesson,
  latencyCostLesson,
  quorumLesson,
  quorumIsNotLockLesson,
  crashOrPartitionLesson,
  beatTheTheoremLesson,
  introLesson,
];
