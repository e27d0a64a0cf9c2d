/**
 * Scenes (short scripted runs) that answer common questions about majorities and leader elections.
 */
import {
  NARIMAN_POINT,
  SOUTH,
  apart,
  cables,
  checks,
  crash,
  creek,
  electionTimers,
  micros,
  pays,
  promotes,
  restart,
  slowDisk,
} from './acts.ts';
import {
  LINEARIZABLE,
  LOST,
  STALE,
  atLeast,
  atMost,
  storedAt,
  is,
  leads,
  paid,
  sees,
  unanswered,
} from './claims.ts';
import { again, onMap, step } from './script.ts';
import type { SceneScript } from './script.ts';

/**
 * Raft settings that model asynchronous replication. The only voter commits alone, and the other
 * replicas copy its log.
 */
const SINGLE_VOTER = { 'raft.members': [NARIMAN_POINT] };
const SLOW_LEADER = {
  ...electionTimers({ bkc: 0.2, andheri: 0.3 }, 0.6),
  'raft.diskStallsLeader': true,
};
/**
 * Returns election timeouts with which BKC is the first leader, and Andheri is the first to time
 * out if BKC fails. `least` is Andheri's timeout, in seconds.
 */
const timeouts = (least: number) => ({
  ...electionTimers({ andheri: least }, 2 * least),
  'raft.start.bkc.elapsed': micros(2 * least),
});
const forwarding = {
  view: 'sequence',
  from: micros(1.99),
  span: micros(0.12),
  rows: ['asha', NARIMAN_POINT, 'bkc', 'worli', 'andheri'],
} as const;

export const LEADER_SCENES = {
  'majority-enough': {
    service: electionTimers({ [NARIMAN_POINT]: 0.2, bkc: 0.4 }, 1),
    shows: ['elections'],
    deeper: 'refuse',
    steps: [
      step(
        1.3,
        [crash(0.9, 'andheri', 'vashi'), pays(1, 'asha')],
        paid('asha'),
        storedAt('asha', 3),
      ),
      step(
        2.3,
        [crash(1.35, ...SOUTH), restart(1.35, 'andheri', 'vashi'), checks(2.1, 'ravi')],
        leads('bkc'),
        sees('ravi', 500),
      ),
    ],
  },
  'election-restriction': {
    service: electionTimers({ [NARIMAN_POINT]: 0.25, bkc: 0.35, andheri: 0.45 }, 1),
    off: ['preVote'],
    // Give Asha's requests a very short deadline, so that she can send three payments in quick
    // succession.
    settings: { 'clients.asha.deadline': micros(0.015) },
    since: 1.79,
    shows: ['elections', 'defeats', 'logs'],
    deeper: 'election',
    steps: [
      {
        mechanism: { view: 'terms' },
        ...step(
          1.78,
          [
            cables('cut', 0.9, NARIMAN_POINT),
            [0.91, 0.93, 0.95].map((time) => pays(time, 'asha')),
            crash(1, NARIMAN_POINT),
            cables('heal', 1.5, NARIMAN_POINT),
            pays(1.55, 'ravi'),
          ],
          leads('bkc'),
          paid('ravi'),
        ),
      },
      step(
        2.15,
        [crash(1.8, 'bkc'), restart(1.8, NARIMAN_POINT)],
        is(`${NARIMAN_POINT}.refusedVotes`, 3),
        is(`${NARIMAN_POINT}.lastIndex`, 4),
        is('andheri.lastIndex', 3),
        is('leaders', 0),
      ),
      step(2.45, [], leads('andheri'), is('lost', 0)),
    ],
  },
  latency: {
    scenario: 'india-five-cities',
    leader: 'delhi',
    settings: { replicas: 3 },
    names: ['CP', 'AP'],
    since: 1.995,
    shows: ['times'],
    deeper: 'sunny',
    steps: [
      step(2.2, [pays(2, 'asha')], paid('asha'), atLeast('asha.waitedMs', 60)),
      again({ mode: 'ap' }, paid('asha'), atMost('asha.waitedMs', 9)),
    ],
  },
  'committed-entry': {
    service: electionTimers({ [NARIMAN_POINT]: 0.2, andheri: 0.4 }, 1),
    shows: ['elections', 'values'],
    deeper: 'election',
    steps: [
      onMap(
        1.2,
        [
          pays(1, 'asha'),
          { kind: 'crash', at: micros(1.05), host: NARIMAN_POINT, losesMessages: true },
        ],
        paid('asha'),
        is('andheri.value', 600),
        is('worli.value', 600),
      ),
      step(1.95, [checks(1.8, 'ravi')], leads('andheri'), sees('ravi', 500)),
    ],
  },
  'uncommitted-entry': {
    service: electionTimers({ [NARIMAN_POINT]: 0.2, worli: 0.4 }, 1),
    shows: ['elections'],
    deeper: 'figure-8',
    steps: [
      onMap(
        1.15,
        [creek('cut', 0.99), pays(1, 'asha'), crash(1.05, NARIMAN_POINT), creek('heal', 1.1)],
        storedAt('asha', 2),
      ),
      step(2.2, [checks(2.05, 'ravi')], leads('worli'), unanswered('asha'), sees('ravi', 500)),
      again(
        { service: electionTimers({ [NARIMAN_POINT]: 0.2, andheri: 0.4 }, 1) },
        leads('andheri'),
        unanswered('asha'),
        sees('ravi', 600),
      ),
    ],
  },
  'odd-count': {
    leader: 'andheri',
    settings: { replicas: 4 },
    shows: [],
    deeper: 'refuse',
    steps: [
      step(2.3, [crash(2, NARIMAN_POINT), pays(2.1, 'ravi')], paid('ravi'), storedAt('ravi', 3)),
      step(3.3, [crash(2.4, 'worli'), pays(3.1, 'ravi')], is('largestSide', 2), unanswered('ravi')),
      again(
        {
          settings: { replicas: 3 },
          interventions: [
            crash(2, NARIMAN_POINT),
            pays(2.1, 'ravi'),
            crash(2.4, 'vashi'),
            pays(3.1, 'ravi'),
          ],
        },
        is('paid', 1),
        is('largestSide', 1),
        unanswered('ravi'),
      ),
    ],
  },
  'two-sites': {
    leader: 'andheri',
    settings: { replicas: 4 },
    shows: [],
    deeper: 'down',
    steps: [
      step(2.9, [crash(2, ...SOUTH), pays(2.7, 'ravi')], is('largestSide', 2), unanswered('ravi')),
      again({ settings: { replicas: 5 } }, paid('ravi'), storedAt('ravi', 3)),
    ],
  },
  'more-replicas': {
    scenario: 'india-five-cities',
    leader: 'bengaluru',
    settings: { replicas: '1+1+0+1+0' },
    shows: ['times'],
    deeper: 'sunny',
    steps: [
      step(2.15, [pays(2, 'asha')], paid('asha'), atLeast('asha.waitedMs', 48)),
      again({ settings: { replicas: 5 } }, paid('asha'), atMost('asha.waitedMs', 47)),
    ],
  },
  'lost-quorum': {
    leader: 'bkc',
    shows: [],
    deeper: 'down',
    steps: [
      step(
        2.8,
        [crash(2, 'bkc', 'vashi', 'worli'), pays(2.6, 'asha'), checks(2.6, 'ravi')],
        unanswered('asha'),
        sees('ravi', null),
      ),
      again({ service: { 'raft.reads': 'local' } }, unanswered('asha'), sees('ravi', 600)),
    ],
  },
  'force-new-leader': {
    leader: NARIMAN_POINT,
    shows: [],
    deeper: 'down',
    steps: [
      step(
        2.3,
        [crash(2, 'andheri', 'vashi'), pays(2.1, 'asha')],
        paid('asha'),
        storedAt('asha', 3),
      ),
      step(
        3.2,
        [crash(2.4, 'bkc', ...SOUTH), restart(2.4, 'andheri', 'vashi'), checks(3, 'ravi')],
        is('leaders', 0),
        sees('ravi', null),
      ),
      step(
        3.8,
        [promotes('takeover', 3.3, 'andheri'), checks(3.6, 'ravi')],
        leads('andheri'),
        sees('ravi', 600),
        STALE,
      ),
    ],
  },
  'failover-loss': {
    service: SINGLE_VOTER,
    shows: ['end'],
    deeper: 'two-leaders',
    steps: [
      step(
        2.4,
        [cables('cut', 2, NARIMAN_POINT), pays(2.2, 'asha', 400)],
        paid('asha'),
        storedAt('asha', 1),
      ),
      onMap(2.9, [promotes('takeover', 2.5, 'bkc')], leads('bkc'), is('bkc.value', 600)),
      step(3.6, [cables('heal', 3, NARIMAN_POINT)], LOST, is(`${NARIMAN_POINT}.value`, 600)),
    ],
  },
  relational: {
    leader: NARIMAN_POINT,
    shows: ['verdict'],
    deeper: 'beat',
    steps: [
      step(
        3.4,
        [cables('cut', 2, NARIMAN_POINT), pays(2.8, 'asha'), checks(3.2, 'ravi')],
        unanswered('asha'),
        LINEARIZABLE,
      ),
      again(
        { service: { ...SINGLE_VOTER, 'raft.reads': 'local' } },
        paid('asha'),
        storedAt('asha', 1),
        sees('ravi', 600),
        STALE,
      ),
    ],
  },
  'during-election': {
    leader: 'bkc',
    shows: ['elections', 'times'],
    deeper: 'election',
    steps: [
      onMap(2.15, [crash(2, 'bkc'), pays(2.02, 'asha')], is('leaders', 0), is('paid', 0)),
      step(
        3.3,
        [pays(3.1, 'ravi')],
        unanswered('asha'),
        paid('ravi'),
        atLeast('electedAfterMs', 150),
        atMost('electedAfterMs', 1000),
      ),
    ],
  },
  'election-timeout': {
    service: timeouts(0.2),
    shows: ['elections', 'defeats', 'times'],
    deeper: 'election',
    steps: [
      step(3, [crash(2, 'bkc')], is('leaders', 1), atMost('electedAfterMs', 600)),
      again(
        { service: timeouts(2), until: 4.5 },
        is('leaders', 1),
        atLeast('electedAfterMs', 1900),
      ),
      again(
        { service: timeouts(0.01), interventions: [] },
        is('leaders', 0),
        atLeast('andheri.term', 10),
      ),
    ],
  },
  'follower-write': {
    leader: 'bkc',
    shows: [],
    deeper: 'sunny',
    steps: [
      {
        ...step(2.03, [pays(2, 'asha')], leads('bkc'), storedAt('asha', 1), is('paid', 0)),
        mechanism: forwarding,
      },
      { ...step(2.11, [], leads('bkc'), paid('asha')), mechanism: forwarding },
    ],
  },
  'leader-transfer': {
    leader: 'vashi',
    shows: ['elections', 'times'],
    deeper: 'election',
    steps: [
      step(
        3.2,
        [crash(2, 'vashi'), pays(2.1, 'asha')],
        unanswered('asha'),
        atLeast('electedAfterMs', 150),
      ),
      again(
        { interventions: [promotes('transfer', 2, 'bkc'), pays(2.1, 'asha')] },
        leads('bkc'),
        paid('asha'),
        atMost('electedAfterMs', 140),
      ),
    ],
  },
  'slow-disk': {
    service: SLOW_LEADER,
    shows: ['elections'],
    deeper: 'down',
    steps: [
      onMap(1.3, [slowDisk(1, 'bkc', 2), pays(1.1, 'asha')], leads('bkc'), is('largestSide', 5)),
      step(1.8, [], leads('andheri'), is('largestSide', 5)),
    ],
  },
  'crashed-or-slow': {
    service: electionTimers({ bkc: 0.2, andheri: 0.3 }, 0.6),
    shows: ['elections', 'times'],
    deeper: 'down',
    steps: [
      step(1.6, [crash(1, 'bkc')], leads('andheri'), is('bkc.value', null)),
      again({ interventions: [cables('cut', 1, 'bkc')] }, leads('andheri'), is('bkc.value', 600)),
    ],
  },
  'partial-partition': {
    leader: 'bkc',
    shows: ['elections', 'defeats'],
    deeper: 'two-leaders',
    steps: [
      step(2.7, [apart(2, 'bkc', ...SOUTH)], leads('bkc'), atLeast('worli.refusedVotes', 2)),
      step(2.9, [pays(2.75, 'ravi')], leads('bkc'), paid('ravi'), storedAt('ravi', 3)),
    ],
  },
} as const satisfies Readonly<Record<string, SceneScript>>;
