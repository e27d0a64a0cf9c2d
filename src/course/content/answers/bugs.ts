/**
 * Scenes (short scripted runs) that demonstrate the protocol bugs that courses commonly teach. Each
 * scene plays first without the bug and then with it. A bug shows only with particular settings or
 * timing, which the playground's defaults do not provide.
 */
import type { Condition } from '../../../formats/lesson/types.ts';
import { SECOND } from '../../../engine/model.ts';
import { safeguardsOffFor } from '../../../engine/safeguards/scripted-bugs.ts';
import type { ScriptedBug } from '../../../engine/safeguards/scripted-bugs.ts';
import {
  HOSTS,
  NARIMAN_POINT,
  SOUTH,
  cables,
  checks,
  crash,
  creek,
  electionTimers,
  everyoneVotes,
  micros,
  pays,
  restart,
  slowDisk,
} from './acts.ts';
import { STALE, VIOLATED, storedAt, is, leads, paid, sees, unanswered, waits } from './claims.ts';
import { MISSED_PAYMENT } from './safeguards.ts';
import { again, onMap, step } from './script.ts';
import type { SceneScript } from './script.ts';

const FOLLOWERS = HOSTS.filter((host) => host !== NARIMAN_POINT);

/** Returns a step that replays the scene with `bug` switched on in the service setting `path`. */
const withBug = (path: string, bug: string, ...assertions: Condition[]) =>
  again({ service: { [path]: bug } }, ...assertions);

export const BUG_SCENES = {
  'vote-not-persisted': {
    service: electionTimers({ [NARIMAN_POINT]: 0.5, vashi: 1.3 }, 4),
    // PreVote is switched off. With it, Vashi would learn of the new term from BKC before becoming
    // a candidate in the same term.
    off: safeguardsOffFor('vote-not-persisted'),
    shows: ['elections', 'defeats'],
    deeper: 'election',
    steps: [
      // Crash BKC just after it has sent its vote. If BKC first received the winner's no-op entry,
      // it would later refuse to vote for Vashi, whose log is older.
      onMap(
        0.59,
        [cables('cut', 0.4, 'andheri', 'vashi'), crash(0.55, 'bkc')],
        leads(NARIMAN_POINT),
      ),
      step(
        1.4,
        [
          creek('cut', 0.6),
          { kind: 'heal', at: micros(0.6), fibres: ['western-line', 'sion-panvel-bridge'] },
          restart(1, 'bkc'),
        ],
        is('vashi.refusedVotes', 1),
        is('leaders', 1),
      ),
      withBug(
        'raft.bug',
        'vote-not-persisted',
        is('leaders', 2),
        is('vashi.term', 1),
        is(`${NARIMAN_POINT}.term`, 1),
      ),
    ],
  },
  'log-not-persisted-before-reply': {
    leader: NARIMAN_POINT,
    shows: [],
    deeper: 'down',
    steps: [
      step(
        3.7,
        [
          FOLLOWERS.map((host) => slowDisk(2, host, 0.5)),
          pays(2.1, 'asha'),
          crash(2.3, ...HOSTS),
          FOLLOWERS.map((host) => slowDisk(2.5, host, 0)),
          restart(2.5, ...FOLLOWERS),
          checks(3.5, 'ravi'),
        ],
        unanswered('asha'),
        sees('ravi', 600),
      ),
      withBug('raft.bug', 'log-not-persisted-before-reply', paid('asha'), sees('ravi', 600), STALE),
    ],
  },
  // This scene follows figure 8 of the Raft paper. Nariman Point plays the server S1, and Andheri
  // plays S5.
  'commit-old-term-by-counting': {
    service: {
      ...electionTimers({ [NARIMAN_POINT]: 0.3, andheri: 0.5 }, 4),
      // Send one entry per message, so that the old entry arrives before the new leader's no-op and
      // not together with it.
      'raft.maxEntries': 1,
    },
    // These times make Asha's retry reach the re-elected leader just before that leader commits her
    // first attempt.
    settings: {
      'clients.asha.deadline': micros(1.5),
      'clients.asha.retries': 1,
      'clients.asha.retryAfter': micros(1.28),
    },
    off: safeguardsOffFor('commit-old-term-by-counting'),
    shows: [],
    deeper: 'figure-8',
    steps: [
      {
        ...step(
          2.1,
          [
            creek('cut', 0.615),
            pays(0.7, 'asha'),
            crash(0.8, NARIMAN_POINT),
            // Cut off each of the next two leaders before its no-op entry reaches the followers.
            cables('cut', 1.182, 'andheri'),
            crash(1.182, 'andheri'),
            creek('heal', 1.3),
            restart(1.3, NARIMAN_POINT),
            creek('cut', 2.029),
          ],
          is(`${NARIMAN_POINT}.term`, 3),
          is('bkc.lastIndex', 2),
          waits('asha'),
        ),
        mechanism: { view: 'terms' },
      },
      step(
        3.5,
        [cables('heal', 2.2, 'andheri'), restart(2.2, 'andheri'), checks(3.4, 'ravi')],
        leads('andheri'),
        unanswered('asha'),
        sees('ravi', 600),
      ),
      withBug('raft.bug', 'commit-old-term-by-counting', paid('asha'), sees('ravi', 600), STALE),
    ],
  },
  'majority-of-reachable': {
    leader: NARIMAN_POINT,
    off: safeguardsOffFor('majority-of-reachable'),
    shows: ['verdict'],
    deeper: 'two-leaders',
    steps: [
      onMap(2.9, [creek('cut', 1.6)], is('leaders', 2), leads(NARIMAN_POINT)),
      step(
        3.5,
        [pays(3, 'asha', 400), pays(3.3, 'ravi', 300)],
        waits('asha'),
        storedAt('asha', 2),
        paid('ravi'),
        storedAt('ravi', 3),
      ),
      withBug(
        'raft.bug',
        'majority-of-reachable',
        paid('asha'),
        storedAt('asha', 2),
        paid('ravi'),
        is('oversold', 100),
      ),
    ],
  },
  'lease-with-drifting-clock': {
    // Use a large drift and long timeouts, so that the old leader's lease overruns for long enough
    // to fit a payment and a read.
    settings: { 'hosts.andheri.clockDrift': -300_000 },
    service: {
      'raft.driftBound': 300_000,
      'raft.reads': 'lease',
      'raft.electionTimeoutMin': 2 * SECOND,
      'raft.electionTimeoutMax': 4 * SECOND,
      'raft.start.andheri.elapsed': 4 * SECOND,
      ...Object.fromEntries(
        HOSTS.map((host) => [`raft.start.${host}.timeout`, micros(host === 'bkc' ? 2.1 : 3)]),
      ),
    },
    shows: [],
    deeper: 'two-leaders',
    steps: [
      onMap(4.3, [cables('cut', 2, 'andheri')], leads('andheri'), leads('bkc')),
      step(5.7, [pays(4.35, 'asha'), checks(4.6, 'ravi')], paid('asha'), sees('ravi', null)),
      withBug('raft.bug', 'lease-with-drifting-clock', paid('asha'), sees('ravi', 600), STALE),
    ],
  },
  'direct-switch': {
    leader: 'bkc',
    service: { 'raft.members': [...SOUTH, 'bkc'] },
    shows: ['verdict'],
    deeper: 'two-leaders',
    steps: [
      // A membership change reaches every running replica, even across a partition. So the southern
      // replicas are crashed while the change is made, to make them miss it.
      onMap(
        3.4,
        [creek('cut', 2), crash(2, ...SOUTH), everyoneVotes(2.01), restart(2.02, ...SOUTH)],
        is('largestSide', 3),
      ),
      step(4.3, [pays(3.5, 'asha', 400), pays(4, 'ravi', 300)], paid('asha'), unanswered('ravi')),
      withBug('raft.bug', 'direct-switch', is('leaders', 2), is('paid', 2), VIOLATED),
    ],
  },
  'hints-count-towards-quorum': {
    mode: 'tunable',
    service: { read: 1, write: 5 },
    shows: ['repairs'],
    deeper: 'quorum',
    steps: [
      step(
        3.6,
        [creek('cut', 2), pays(3, 'asha'), checks(3.5, 'ravi')],
        unanswered('asha'),
        sees('ravi', 600),
        is('stale', 0),
      ),
      withBug('dynamo.bug', 'hints-count-towards-quorum', paid('asha'), storedAt('asha', 2), STALE),
    ],
  },
  'first-answer-wins': {
    mode: 'tunable',
    off: safeguardsOffFor('first-answer-wins'),
    shows: [],
    deeper: 'lock',
    steps: [
      step(5.2, [MISSED_PAYMENT, checks(5, 'ravi')], paid('asha'), sees('ravi', 500)),
      withBug('dynamo.bug', 'first-answer-wins', sees('ravi', 600), STALE),
    ],
  },
} as const satisfies Readonly<Record<ScriptedBug, SceneScript>>;
