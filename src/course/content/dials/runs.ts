/**
 * Defines the simulation runs behind the dials (interactive figures). Each position of a dial,
 * meaning each combination of its parameter values, has its own runs. No outcome is hard-coded: all
 * come from simulating the runs.
 */
import {
  ISLAND_FIBRES,
  LESSON_SEED,
  LESSON_START_TIME,
  interventionAfterMs,
  cutFibres,
  healFibres,
  lessonPayment,
  lessonRead,
} from '../../../formats/lesson/builders.ts';
import { scheduleInterventions } from '../../../formats/lesson/scenes.ts';
import type { TimedLessonIntervention } from '../../../formats/lesson/types.ts';
import { ENGINE_REVISION } from '../../../engine/scenario/types.ts';
import { ms } from '../../../engine/scenario/common.ts';
import type { Mode, Run, Setting } from '../../../engine/scenario/types.ts';
import { dialPositionKey, allDialPositions } from './dials.ts';
import type { AnyDialPosition, DialId, DialPosition } from './dials.ts';
import { simulateDialRun } from '../../model/dial/measure.ts';
import type { DialResult, DialRun } from '../../model/dial/measure.ts';
import {
  THREE_REPLICA_SCENARIO,
  ONE_REPLICA_SCENARIO,
  ASYMMETRIC_LATENCY_SCENARIO,
  STRICT_QUORUM_SCENARIO,
  TWO_REPLICA_SCENARIO,
  scenarioWithCableLatency,
} from './scenarios.ts';

/**
 * Returns a function that builds runs on the given scenario, from a duration in ms and a list of
 * interventions. Times count from `LESSON_START_TIME`, when Raft already has a leader.
 */
const runBuilder =
  (scenario: Run['scenario'], mode: Mode, service: Record<string, Setting['value']> = {}) =>
  (millis: number, ...interventions: TimedLessonIntervention[]): DialRun => ({
    run: {
      scenario,
      mode,
      seed: LESSON_SEED,
      settings: Object.entries(service).map(([name, value]) => ({
        path: `services.main.${name}`,
        value,
      })),
      interventions: scheduleInterventions(
        LESSON_START_TIME,
        interventions.toSorted((a, b) => a.after - b.after),
      ),
      engineRevision: ENGINE_REVISION,
    },
    // Start 1 µs later, because `scheduleInterventions` delays each intervention by 1 µs.
    from: LESSON_START_TIME + 1,
    until: LESSON_START_TIME + ms(millis),
  });

const RAVI_PAYS = lessonPayment('ravi', 100);
const ASHA_READS = lessonRead('asha');

const paysOrReads = (client: string, amount: number) =>
  amount > 0 ? lessonPayment(client, amount) : lessonRead(client);

/**
 * Builds a run in which Ravi pays, and Asha reads just after his payment is confirmed. To find that
 * time, the payment is first simulated alone. The optional `earliest` can postpone the read: given
 * the result of simulating the payment, it returns the earliest time for the read.
 */
function readAfterPayment(
  buildRun: ReturnType<typeof runBuilder>,
  millis: number,
  earliest: (paid: DialResult) => number = () => 0,
): DialRun {
  const payment = interventionAfterMs(0, RAVI_PAYS);
  const paid = simulateDialRun(buildRun(millis / 2, payment));
  const after = Math.max(paid.requests[0]!.end + 1, earliest(paid));
  return buildRun(millis, payment, { ...ASHA_READS, after });
}

/**
 * Returns the latest time at which Asha can send a read, if the read is to reach her replica before
 * Ravi's payment does.
 */
function justAheadOfTheWrite({ replicas, diagram }: DialResult): number {
  const { sentAt, endsAt } = diagram.messages[0]!;
  const access = endsAt - sentAt;
  return replicas.at(-1)!.values.at(-1)!.at - access - 1;
}

const RUNS: { [Id in DialId]: (position: DialPosition<Id>) => DialRun[] } = {
  'one-copy': ({ readAt }) => [
    runBuilder(ONE_REPLICA_SCENARIO, 'cp')(
      240,
      interventionAfterMs(62, RAVI_PAYS),
      interventionAfterMs(readAt, ASHA_READS),
    ),
  ],

  'stale-read': ({ mode, readAt }) => [
    runBuilder(THREE_REPLICA_SCENARIO, mode)(
      240,
      interventionAfterMs(36, RAVI_PAYS),
      interventionAfterMs(readAt, ASHA_READS),
    ),
  ],

  payments({ mode, cables, ravi, asha }) {
    const buildRun = runBuilder('mumbai', mode);
    const interventions = [
      interventionAfterMs(0, cutFibres(ISLAND_FIBRES)),
      interventionAfterMs(600, paysOrReads('ravi', ravi)),
      interventionAfterMs(800, paysOrReads('asha', asha)),
    ];
    return [
      cables === 'cut'
        ? buildRun(1000, ...interventions)
        : buildRun(2000, ...interventions, interventionAfterMs(1100, healFibres(ISLAND_FIBRES))),
    ];
  },

  proof({ reply }) {
    const answer = typeof reply === 'number' && { replyValue: reply };
    const interventions = [
      interventionAfterMs(0, cutFibres([TWO_REPLICA_SCENARIO.fibres[0]!.id])),
      ...(reply === 'none'
        ? []
        : [interventionAfterMs(70, { kind: 'answer', client: 'asha', ...answer })]),
      interventionAfterMs(70, ASHA_READS),
    ];
    // `reply` is the replica's answer to Asha's read, which the user chooses. If there is no choice
    // yet, stop both runs just before the read arrives.
    const end = reply === 'none' ? 81.9 : 110;
    const buildRun = runBuilder(TWO_REPLICA_SCENARIO, 'ap');
    return [
      buildRun(end, ...interventions),
      buildRun(end, ...interventions, interventionAfterMs(36, RAVI_PAYS)),
    ];
  },

  // Model a primary with asynchronous replication as Raft with a single voter.
  'single-leader': ({ way }) => [
    runBuilder('mumbai', 'cp', {
      'raft.members': ['andheri'],
      ...(way === 'follower' && { 'raft.reads': 'local' }),
    })(
      3500,
      interventionAfterMs(0, cutFibres(ISLAND_FIBRES)),
      interventionAfterMs(600, lessonPayment('ravi', 400)),
      ...(way === 'promote'
        ? [interventionAfterMs(800, { kind: 'takeover', service: 'main', host: 'nariman-point' })]
        : []),
      interventionAfterMs(1200, ASHA_READS),
      interventionAfterMs(2300, lessonPayment('asha', 300)),
    ),
  ],

  overlap: ({ write, read }) => [
    readAfterPayment(
      runBuilder(ASYMMETRIC_LATENCY_SCENARIO, 'tunable', { write, read, readRepair: 'off' }),
      700,
    ),
  ],

  'second-read': ({ readRepair, readAt }) => [
    runBuilder(STRICT_QUORUM_SCENARIO, 'tunable', { readRepair })(
      280,
      interventionAfterMs(14, RAVI_PAYS),
      // A payment first reads the balance and then writes it. Slow down two fibres (network
      // connections) between these phases, so that only the write is delayed.
      ...['bkc', 'nariman-point'].flatMap((host) => {
        const path = `fibres.vashi-${host}.extra`;
        return [
          interventionAfterMs(28, { kind: 'set', path, value: ms(160) }),
          interventionAfterMs(32, { kind: 'set', path, value: 0 }),
        ];
      }),
      interventionAfterMs(54, ASHA_READS),
      interventionAfterMs(readAt, lessonRead('meera')),
    ),
  ],

  distance: ({ cable }) =>
    (['ap', 'cp'] as const).map((mode) =>
      readAfterPayment(
        runBuilder(scenarioWithCableLatency(cable), mode),
        200 + 10 * cable,
        justAheadOfTheWrite,
      ),
    ),
};

/** Returns the runs that an interactive figure (a dial) shows for these parameter values. */
export const runsAtDialPosition = (id: DialId, position: AnyDialPosition): DialRun[] =>
  RUNS[id](position as never);

/** The results of a dial's runs at every position, keyed by `dialPositionKey`. */
export type DialResultTable = Readonly<Record<string, readonly DialResult[]>>;

/** Simulates an interactive figure (a dial) for every combination of its parameter values. */
export const simulateAllDialPositions = (id: DialId): DialResultTable =>
  Object.fromEntries(
    allDialPositions(id).map((position) => [
      dialPositionKey(id, position),
      runsAtDialPosition(id, position).map(simulateDialRun),
    ]),
  );
