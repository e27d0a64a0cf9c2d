import type { Micros } from '../../model.ts';
import { ignored, unordered } from '../search-view.ts';
import type { SearchView, ViewContext } from '../search-view.ts';
import { entriesFrom } from './log.ts';
import type { Log } from './log.ts';

const order = (time: Micros, context: ViewContext) => context.order(time);
const era = (time: Micros, context: ViewContext) => context.era(time);

export const raftView: SearchView = {
  fields: {
    ...ignored('answeredBy', 'gathered', 'newest'),
    // A heartbeat round and an operator's request are named by their time.
    round: order,
    acked: order,
    confirmed: order,
    order,
    heardAt: era,
    at: era,
    until: era,
    invitedAt: (times: Readonly<Record<number, Micros>>, context) =>
      Object.entries(times).map(([replica, time]) => [replica, context.era(time)]),
    // Clones share the array of entries, so it may go on past the end of this log.
    log: (log: Log) => [log.first, entriesFrom(log, log.first)],
    votes: unordered,
    answers: unordered,
    sessions: unordered,
  },
};
