import {
  DECISION_DATA_KINDS,
  DECISION_LEVELS,
  DECISION_LIMITS,
  FINAL_RUN_COUNT,
  DEFAULT_DECISION,
} from '../../tools/model.ts';
import { JSON_OPTION, SURVIVAL_GOAL_OPTION } from './shared.ts';
import type { CommandDefinition } from './types.ts';

export const DECIDE_DEFINITION = {
  name: 'decide',
  argument: {
    name: '<file>',
    description:
      'A table of round trips in ms, a decision file or link from the page, or `-` for standard input',
  },
  details:
    'Simulates each level under each failure. The table is a CSV matrix, or has a line for each pair of sites, such as `Mumbai,Delhi,28`. Options override a decision file; the defaults apply to a table. Costs and the other failure rates are set in a decision file.',
  options: {
    sites: {
      value: 'A,B,C',
      description:
        'The sites to take from a table, in the order that `--replicas` and `--rate` follow',
      default: 'all: those of the first column from the top, then the rest',
    },
    data: {
      value: 'KIND',
      description: 'What is stored, which sets the anomalies that rule a level out',
      choices: DECISION_DATA_KINDS,
      default: DEFAULT_DECISION.data,
    },
    levels: {
      value: 'A,B',
      description:
        'The consistency levels to compare. `RAFT` has one leader. The others are Cassandra’s: `SERIAL` is Paxos, the rest say how many replicas must answer, and `LOCAL_` counts only the client’s site',
      choices: DECISION_LEVELS,
      list: true,
      default: DEFAULT_DECISION.levels.join(','),
    },
    survive: {
      ...SURVIVAL_GOAL_OPTION,
      description: 'What must be survived. A miss sets the exit code',
    },
    deadline: {
      value: 'TIME',
      description: 'How long a client waits for an answer; a bare number is in ms',
      default: `${DEFAULT_DECISION.deadline / 1000}ms`,
    },
    rate: {
      value: 'N,...',
      description: 'Requests a second: one number for each site, or one that every site gets',
      default: DEFAULT_DECISION.sites[0]!.rate,
    },
    replicas: {
      value: 'N,...',
      description: 'Replicas: one number for each site, or one that every site gets',
      default: DEFAULT_DECISION.sites[0]!.replicas,
    },
    'machine-rate': {
      value: 'N',
      description:
        'The requests a second that one machine serves alone when half busy. Capacity rules a level out only if you give it',
      default: DEFAULT_DECISION.machine.rate,
      range: [1, DECISION_LIMITS.rate],
    },
    'lost-hours': {
      value: 'N',
      description:
        'Hours a year with a site lost: once in five years for two days is 9.6. It prices a witness',
      default: DEFAULT_DECISION.hours.siteLost,
    },
    'keep-in-india': { description: 'Put replicas only in India; a site abroad keeps its clients' },
    'all-pairs': {
      description: `Cut the link between each pair of sites, even with more than ${DECISION_LIMITS.sitesWithPairs} sites`,
    },
    costs: { description: 'Print costs, even from assumed prices' },
    load: { description: 'Also measure how much load each level can carry' },
    runs: {
      value: 'N',
      description: 'Seeds for each level and failure',
      default: FINAL_RUN_COUNT,
      range: [1, 1000],
    },
    json: JSON_OPTION,
    csv: { description: 'Print the measurements as CSV', conflicts: ['json', 'html', 'load'] },
    html: { description: 'Print the report as a web page', conflicts: ['json'] },
  },
  examples: [
    ['Choose a level for payments', 'round-trips.csv --data money --deadline 500ms'],
    ['Compare two levels in a report', 'round-trips.csv --levels RAFT,QUORUM --html > report.html'],
  ],
  exitCodes: {
    0: 'A level meets every requirement, and the goal',
    1: 'No level does on this layout, or the goal of `--survive` is missed or untested',
    3: 'Undecided: the best level may fit, but the input or the runs leave that open',
  },
} as const satisfies CommandDefinition;
