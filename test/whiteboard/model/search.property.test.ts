import * as fc from 'fast-check';
import { beforeAll, expect, test } from 'vitest';
import { loadSandboxFor } from '../../../src/engine/internal.ts';
import {
  BOARD_GOALS,
  boardFromRun,
  emptyBoard,
  meetsGoal,
  replayActions,
} from '../../../src/whiteboard/model.ts';
import type {
  BoardAction,
  BoardSearchInput,
  BoardSettings,
} from '../../../src/whiteboard/model.ts';
import { breadthFirstSearch } from '../../../src/whiteboard/model/search/breadth-first.ts';
import {
  pathToActions,
  pathEvents,
  playSearchEvent,
} from '../../../src/whiteboard/model/search/paths.ts';
import { StateSpace } from '../../../src/whiteboard/model/search/space.ts';
import type { SearchState } from '../../../src/whiteboard/model/search/space.ts';
import { waitingFlights } from '../../../src/whiteboard/model/messages.ts';
import { forAll } from '../../for-all.ts';
import { sized } from '../../tiers.ts';
import { historyText, plainSearch } from './plain-search.ts';
import { adds, pays, reads, resultOf, writes } from './searches.ts';
import { exampleProtocol } from './staging.ts';

const SOURCES = ['abd', 'gossip', 'raft'].map(exampleProtocol);
beforeAll(() => loadSandboxFor(SOURCES.map((source) => ({ custom: { source } }))));

const one = <const Value>(...values: Value[]) => fc.constantFrom(...values);
const seldom = one(false, false, true);

const PROTOCOLS: Record<string, fc.Arbitrary<Partial<BoardSettings>>> = {
  Raft: fc.record({
    mode: one('cp'),
    reads: one('read-index', 'follower', 'leader', 'local'),
    preVote: seldom,
    checkQuorum: seldom,
  }),
  'a primary': fc.record({ mode: one('primary') }),
  AP: fc.record({ mode: one('ap'), raisedTimestamps: seldom }),
  quorums: fc.record({
    mode: one('tunable'),
    read: one(1, 2),
    write: one(1, 2),
    readRepair: one('off', 'async', 'blocking'),
    raisedTimestamps: seldom,
  }),
  Paxos: fc.record({ mode: one('tunable'), serial: one(true), replicationFactor: one(1, null) }),
  "a user's protocol": fc.record({ mode: one('custom'), source: one(...SOURCES) }),
};

/** The first two requests are often writes of different clients, whose timestamps then depend on the order. */
function searches(protocol: fc.Arbitrary<Partial<BoardSettings>>) {
  const replica = one('worli', 'bkc');
  const client = one('asha', 'ravi', 'meera');
  const requests = fc.tuple(
    fc.tuple(one(writes(1), writes(1), adds, pays), one('asha'), replica),
    fc.tuple(one(writes(2), writes(2), adds, pays, reads), one('ravi', 'ravi', 'asha'), replica),
    fc.tuple(one(reads), client, replica),
  );
  const allows = fc.record({ loss: seldom, crash: seldom, timeout: seldom });
  const skew = one(0, 0, 0, 60_000_000, -60_000_000);
  return fc.noBias(
    fc
      .tuple(protocol, one(2, 2, 3), one(true, true, false), requests, allows, skew)
      .map(([settings, replicas, deduplication, asked, allowed, offset]) => {
        const empty = emptyBoard({ ...settings, replicas, deduplication });
        const host = empty.simulation.scenario.clients[0]!.host;
        const isLog = empty.simulation.replicas[0]!.protocol.agreesBy === 'log';
        const clocks: BoardAction[] = isLog ? [] : [{ kind: 'clock', host, offset }];
        const { run } = replayActions(empty, clocks).board;
        return {
          run,
          requests: asked.map(([ask, who, where]) => ask(who, where)),
          allows: allowed,
        };
      }),
  );
}

type Drawn = Required<Pick<BoardSearchInput, 'run' | 'requests' | 'allows'>>;

/** The most steps that the plain search can try within its budget, and what it finds in them. */
function plainly<Found>(
  search: Drawn,
  find: (stories: ReturnType<typeof plainSearch>) => Found,
  measured = false,
) {
  const budget = sized(600, 20_000);
  let last = { steps: 0, found: find(plainSearch(search, 0)) };
  for (let steps = 1; steps <= 12; steps++) {
    let count = 0;
    const found = find(
      (function* () {
        for (const stage of plainSearch(search, steps, measured)) {
          if (++count > budget) return;
          yield stage;
        }
      })(),
    );
    if (count > budget) break;
    last = { steps, found };
  }
  return last;
}

function spaceOf({ run, requests, allows }: Drawn) {
  const { board } = boardFromRun(run)!;
  const stage = () => ({ settings: board.settings, simulation: board.simulation.clone() });
  return { board, stage, space: new StateSpace(board, requests, allows) };
}

const CASES = Object.entries(PROTOCOLS);

const historiesIn = (stories: ReturnType<typeof plainSearch>): Set<string> =>
  new Set(['', ...Array.from(stories, ({ simulation }) => historyText(simulation))]);

function reducedHistories(search: Drawn, maxSteps: number): Set<string> {
  const { board, stage, space } = spaceOf(search);
  const reached = new Map<number, string>();
  const isGoal = ({ history, path }: SearchState): boolean => {
    if (reached.has(history.id)) return false;
    const { simulation } = replayActions(board, pathToActions(stage(), path)).board;
    reached.set(history.id, historyText(simulation));
    return false;
  };
  Array.from(
    breadthFirstSearch(space, { isGoal, isFinal: () => false, maxStates: Infinity, maxSteps }),
  );
  return new Set(['', ...reached.values()]);
}

test.each(CASES)(
  'under %s, the reduced search reaches the same histories as a plain one',
  async (_, protocol) => {
    await forAll(sized(2, 25), searches(protocol), (search) => {
      const { steps, found } = plainly(search, historiesIn);
      expect(reducedHistories(search, steps)).toEqual(found);
    });
  },
  1_800_000,
);

test('with two concurrent writers, either timestamp can win, as in a plain search of every order', () => {
  const { run } = emptyBoard({ mode: 'tunable', replicas: 2, replicationFactor: 1 });
  const requests = [
    writes(1)('asha', 'worli'),
    writes(2)('ravi', 'worli'),
    reads('meera', 'worli'),
  ];
  const search = { run, requests, allows: {} };
  expect(reducedHistories(search, Infinity)).toEqual(historiesIn(plainSearch(search, Infinity)));
}, 300_000);

// A plain search reaches only a few steps. Long walks show that a looked-up transition is right in other states too.
test.each(CASES)(
  'under %s, looked-up transitions lead where the simulator does',
  async (_, protocol) => {
    const walks = fc.array(fc.array(fc.noBias(fc.nat(1000)), { minLength: 30, maxLength: 30 }), {
      minLength: sized(12, 150),
      maxLength: sized(12, 150),
    });
    await forAll(sized(4, 25), searches(protocol), fc.noShrink(walks), (search, choices) => {
      const { stage, space } = spaceOf(search);
      const historyById = new Map<number, string>();
      for (const walk of choices) {
        const real = stage();
        let state = space.initial;
        for (const choice of walk) {
          const successors = space.successors(state).filter((next) => next !== null);
          const played = pathEvents(state.path).length;
          const next = successors[choice % successors.length];
          if (!next) break;
          state = next;
          for (const event of pathEvents(state.path).slice(played))
            expect(playSearchEvent(real, event)).toBe(true);
          const flights = waitingFlights(real.simulation);
          expect(state.messages.map((part, at) => (part ?? flights[at]!).to)).toEqual(
            flights.map(({ to }) => to),
          );
          const text = historyText(real.simulation);
          expect(historyById.get(state.history.id) ?? text).toBe(text);
          historyById.set(state.history.id, text);
        }
      }
    });
  },
  1_800_000,
);

test.each(CASES.slice(0, 4))(
  'under %s, a goal is met in as few steps as a plain search needs',
  async (_, protocol) => {
    await forAll(sized(1, 20), searches(protocol), (search) => {
      const { steps, found } = plainly(
        search,
        (stories) => {
          const fewest = new Map<string, number>();
          for (const stage of stories) {
            const count = new Set(
              stage.simulation.run.interventions.map(({ at }) => Math.floor(at / 4000)),
            ).size;
            for (const goal of BOARD_GOALS)
              if (count < (fewest.get(goal) ?? Infinity) && meetsGoal(stage, goal))
                fewest.set(goal, count);
          }
          return fewest;
        },
        true,
      );
      for (const goal of BOARD_GOALS) {
        const result = resultOf({
          ...search,
          goal,
          maxSteps: steps + search.run.interventions.length,
        });
        expect([goal, result.kind === 'found' ? result.actions.length : undefined]).toEqual([
          goal,
          found.get(goal),
        ]);
      }
    });
  },
  1_800_000,
);
