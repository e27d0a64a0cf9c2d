/**
 * Defines the simulation runs for each position of a dial (the controls of an interactive figure).
 * No outcome is written here. All outcomes come from simulating the runs.
 */
import {
  ISLAND,
  SEED,
  STARTS,
  at,
  cut,
  heal,
  lessonPayment,
  lessonRead,
} from '../../../formats/lesson/builders.ts';
import { scheduled } from '../../../formats/lesson/scenes.ts';
import type { TimedLessonIntervention } from '../../../formats/lesson/types.ts';
import { ENGINE_REVISION } from '../../../engine/scenario/types.ts';
import { ms } from '../../../engine/scenario/common.ts';
import type { Mode, Run, Setting } from '../../../engine/scenario/types.ts';
import { dialKey, dialPositions } from './dials.ts';
import type { AnyDialPosition, DialId, DialPosition } from './dials.ts';
import { measureRun } from '../../model/dial/measure.ts';
import type { DialResult, DialRun } from '../../model/dial/measure.ts';
import {
  MANY_COPIES,
  ONE_COPY,
  SLOW_SOUTHWARDS,
  STRICT_QUORUM,
  TWO_COPIES,
  withCables,
} from './scenarios.ts';

/**
 * Returns a function that builds runs on the given scenario, from a duration in ms and a list of
 * interventions. Times count from `STARTS`, when Raft already has a leader.
 */
const runBuilder =
  (scenario: Run['scenario'], mode: Mode, service: Record<string, Setting['value']> = {}) =>
  (millis: number, ...interventions: TimedLessonIntervention[]): DialRun => ({
    run: {
      scenario,
      mode,
      seed: SEED,
      settings: Object.entries(service).map(([name, value]) => ({
        path: `services.main.${name}`,
        value,
      })),
      interventions: scheduled(
        STARTS,
        interventions.toSorted((a, b) => a.after - b.after),
      ),
      engineRevision: ENGINE_REVISION,
    },
    // Start 1 µs later, because `scheduled` delays each intervention by 1 µs.
    from: STARTS + 1,
    until: STARTS + ms(millis),
  });

const RAVI_PAYS = lessonPayment('ravi', 100);
const ASHA_READS = lessonRead('asha');

const paysOrReads = (client: string, amount: number) =>
  amount > 0 ? lessonPayment(client, amount) : lessonRead(client);

/**
 * Builds a run in which Ravi pays, and Asha reads as soon as the payment is confirmed, but not
 * before the time that `earliest` returns. To find these times, it first simulates the payment
 * alone.
 */
function readAfterPayment(
  buildRun: ReturnType<typeof runBuilder>,
  millis: number,
  earliest: (paid: DialResult) => number = () => 0,
): DialRun {
  const payment = at(0, RAVI_PAYS);
  const paid = measureRun(buildRun(millis / 2, payment));
  const after = Math.max(paid.requests[0]!.end + 1, earliest(paid));
  return buildRun(millis, payment, { ...ASHA_READS, after });
}

/**
 * Returns the latest time at which Asha can send a read that still reaches her replica before
 * Ravi's payment does.
 */
function justAheadOfTheWrite({ replicas, diagram }: DialResult): number {
  const { sentAt, endsAt } = diagram.messages[0]!;
  const access = endsAt - sentAt;
  return replicas.at(-1)!.values.at(-1)!.at - access - 1;
}

const RUNS: { [Id in DialId]: (position: DialPosition<Id>) => DialRun[] } = {
  'one-copy': ({ readAt }) => [
    runBuilder(ONE_COPY, 'cp')(240, at(62, RAVI_PAYS), at(readAt, ASHA_READS)),
  ],

  'stale-read': ({ mode, readAt }) => [
    runBuilder(MANY_COPIES, mode)(240, at(36, RAVI_PAYS), at(readAt, ASHA_READS)),
  ],

  payments({ mode, cables, ravi, asha }) {
    const buildRun = runBuilder('mumbai', mode);
    const interventions = [
      at(0, cut(ISLAND)),
      at(600, paysOrReads('ravi', ravi)),
      at(800, paysOrReads('asha', asha)),
    ];
    return [
      cables === 'cut'
        ? buildRun(1000, ...interventions)
        : buildRun(2000, ...interventions, at(1100, heal(ISLAND))),
    ];
  },

  proof({ reply }) {
    const answer = typeof reply === 'number' && { replyValue: reply };
    const interventions = [
      at(0, cut([TWO_COPIES.fibres[0]!.id])),
      ...(reply === 'none' ? [] : [at(70, { kind: 'answer', client: 'asha', ...answer })]),
      at(70, ASHA_READS),
    ];
    // Until the user has chosen the replica's reply, stop both runs just before the read arrives.
    const end = reply === 'none' ? 81.9 : 110;
    const buildRun = runBuilder(TWO_COPIES, 'ap');
    return [buildRun(end, ...interventions), buildRun(end, ...interventions, at(36, RAVI_PAYS))];
  },

  // Model a primary with asynchronous replication as Raft with a single voter.
  'single-leader': ({ way }) => [
    runBuilder('mumbai', 'cp', {
      'raft.members': ['andheri'],
      ...(way === 'follower' && { 'raft.reads': 'local' }),
    })(
      3500,
      at(0, cut(ISLAND)),
      at(600, lessonPayment('ravi', 400)),
      ...(way === 'promote'
        ? [at(800, { kind: 'takeover', service: 'main', host: 'nariman-point' })]
        : []),
      at(1200, ASHA_READS),
      at(2300, lessonPayment('asha', 300)),
    ),
  ],

  overlap: ({ write, read }) => [
    readAfterPayment(
      runBuilder(SLOW_SOUTHWARDS, 'tunable', { write, read, readRepair: 'off' }),
      700,
    ),
  ],

  'second-read': ({ readRepair, readAt }) => [
    runBuilder(STRICT_QUORUM, 'tunable', { readRepair })(
      280,
      at(14, RAVI_PAYS),
      // Slow down two links only after the payment has read the balance, so that only its write is
      // delayed.
      ...['bkc', 'nariman-point'].flatMap((host) => {
        const path = `fibres.vashi-${host}.extra`;
        return [
          at(28, { kind: 'set', path, value: ms(160) }),
          at(32, { kind: 'set', path, value: 0 }),
        ];
      }),
      at(54, ASHA_READS),
      at(readAt, lessonRead('meera')),
    ),
  ],

  distance: ({ cable }) =>
    (['ap', 'cp'] as const).map((mode) =>
      readAfterPayment(runBuilder(withCables(cable), mode), 200 + 10 * cable, justAheadOfTheWrite),
    ),
};

export const dialRuns = (id: DialId, position: AnyDialPosition): DialRun[] =>
  RUNS[id](position as never);

/** The results of a dial's runs at every position, keyed by `dialKey`. */
export type DialTable = Readonly<Record<string, readonly DialResult[]>>;

export const measureDial = (id: DialId): DialTable =>
  Object.fromEntries(
    dialPositions(id).map((position) => [
      dialKey(id, position),
      dialRuns(id, position).map(measureRun),
    ]),
  );
