/**
 * The events of the guided opening, in which two clients pay from the same wallet during a
 * partition. The lesson with the id `story` shows the same events to a class.
 */
import {
  ISLAND_FIBRES,
  lessonPayment,
  lastWriteFailedOrUnknown,
} from '../../formats/lesson/builders.ts';

const AMOUNTS = { asha: 400, ravi: 300 };

/** The script of the opening's double spend, in which a client pays on each side of a partition. */
export const DOUBLE_SPEND = {
  amounts: AMOUNTS,
  cutFibres: ISLAND_FIBRES,
  minorityPays: lessonPayment('asha', AMOUNTS.asha),
  minorityRefused: lastWriteFailedOrUnknown('asha'),
  majorityPays: lessonPayment('ravi', AMOUNTS.ravi),
  secondMode: 'ap',
} as const;
