import {
  BOARD_GOALS,
  BOARD_LIMITS,
  REPLICATION_SYSTEMS,
  SEARCH_LIMITS,
} from '../../whiteboard/model.ts';
import { JSON_OPTION } from './shared.ts';
import type { CommandDefinition } from './types.ts';

export const EXPLORE_DEFINITION = {
  name: 'explore',
  argument: {
    name: '<board-or-history>',
    description:
      "A whiteboard's link in quotes, the JSON file of its run, a file with a history in the notation of textbooks, or `-` for standard input",
  },
  details:
    'Like Find a violation on the page, it judges the board, keeps its settings, requests, clocks and kinds of fault, and tries every order in which the requests and their messages can happen. It prints a shortest violation with its link, or that there is none, or to what depth it tried all. Given a history, it says which systems could answer like that: yes with the link of a run, no with its assumptions, or undecided.',
  options: {
    goal: {
      value: 'GOAL',
      description:
        'What to look for: a violation of linearizability or a lost write (anomaly), one kind of these, or a broken session guarantee',
      choices: BOARD_GOALS,
      default: 'anomaly',
    },
    allow: {
      value: 'FAULT,...',
      description:
        'Allow each of these once, besides those on the board: a lost message and a retry, a crash and a restart or failover, a timeout. For a history: a slow clock, a write that stays open',
      choices: ['loss', 'crash', 'timeout', 'slow-clock', 'open-write'],
      list: true,
      multiple: true,
    },
    system: {
      value: 'NAME,...',
      description: 'For a history, ask only these systems. `cp` is Raft',
      choices: REPLICATION_SYSTEMS,
      list: true,
      multiple: true,
    },
    protocol: {
      value: 'FILE.js',
      description: "Search your own protocol, with the board's requests",
    },
    states: {
      value: 'N',
      description: 'Stop after this many states, for a history in each system',
      default: SEARCH_LIMITS.states,
      range: [1, SEARCH_LIMITS.mostStates],
    },
    steps: {
      value: 'N',
      description: 'Try only stories of up to this many steps',
      default: BOARD_LIMITS.steps,
      range: [1, BOARD_LIMITS.steps],
    },
    json: JSON_OPTION,
  },
  examples: [
    ['Can these requests go wrong?', 'board.json'],
    ['Can a failover lose a confirmed write?', 'board.json --goal lost-write --allow crash'],
    ['Which system could answer like this?', 'history.txt'],
    ['Could quorums, with one slow clock?', 'history.txt --system quorum --allow slow-clock'],
  ],
  exitCodes: {
    0: 'Every state was tried, and none meets the goal; or no system can answer like the history',
    1: 'The board or another story meets the goal; or a system can answer like the history',
    2: 'The code stopped with an error, or the input is bad',
    3: 'The search reached a limit first, or the board has a fault that it cannot try',
  },
} as const satisfies CommandDefinition;
