/**
 * Reproduces figure 9-6 of Kleppmann, Designing Data-Intensive Applications (2017): a history that
 * is not linearizable, although the quorums overlap (N = 3, W = 3, R = 2).
 */
import { ms } from '../../../engine/scenario/common.ts';
import type { Scenario } from '../../../engine/scenario/types.ts';
import { LESSON_SEED, interventionAfterMs } from '../../../formats/lesson/builders.ts';
import type { Lesson } from '../../../formats/lesson/types.ts';
import {
  clientOfRegister,
  playbackTiming,
  fibreBetween,
  readFromRegister,
  singleRegisterFields,
  baseScenario,
  writeToRegister,
} from './builders.ts';

const REPLICAS = ['replica-1', 'replica-2', 'replica-3'];
/**
 * The clients' ids. In the book, clients contact the replicas directly. Here each client instead
 * has its own coordinator, which has the client's id and stores no data.
 */
const CLIENTS = ['writer', 'alice', 'bob'];

const scenario: Scenario = {
  ...baseScenario(
    'strict-quorum',
    [
      { id: 'writer', lon: 72.82, lat: 19.06 },
      { id: 'replica-1', lon: 72.97, lat: 19.15 },
      { id: 'replica-2', lon: 72.99, lat: 19.06 },
      { id: 'replica-3', lon: 73.0, lat: 18.97 },
      { id: 'alice', lon: 73.16, lat: 19.12 },
      { id: 'bob', lon: 73.16, lat: 19.0 },
    ],
    [
      ...REPLICAS.map((replica) => fibreBetween('writer', replica, 20)),
      fibreBetween('alice', 'replica-1', 24),
      fibreBetween('alice', 'replica-2', 16),
      fibreBetween('bob', 'replica-2', 24),
      fibreBetween('bob', 'replica-3', 16),
    ],
  ),
  services: {
    main: {
      mode: 'tunable',
      hosts: [...REPLICAS, ...CLIENTS],
      read: 2,
      write: 3,
      readRepair: 'off',
      ...singleRegisterFields(),
      dynamo: { n: 3, coordinator: 'outside', suspectAfter: ms(5000), antiEntropyInterval: 0 },
    },
  },
  clients: CLIENTS.map((id) => clientOfRegister(id, id, 1)),
};

/**
 * A write that reaches replicas 2 and 3 late. The delay is this long only to keep the diagram
 * clear. With a shorter delay, the two late messages would be drawn touching replica 2's line, as
 * if they had already been delivered to it.
 */
const slowWrite = [
  ...REPLICAS.slice(1).map((replica) =>
    interventionAfterMs(0, { kind: 'set', path: `fibres.writer-${replica}.extra`, value: ms(430) }),
  ),
  interventionAfterMs(15, writeToRegister('writer', 1)),
];

export const strictQuorumLesson: Lesson = {
  version: 1,
  id: 'strict-quorum',
  map: false,
  run: { scenario, seed: LESSON_SEED },
  startsAt: ms(1000),
  steps: [
    {
      caption: 'write',
      mechanism: {
        view: 'sequence',
        from: ms(1000),
        span: ms(340),
        rows: ['writer', ...REPLICAS, 'alice', 'bob'],
      },
      interventions: slowWrite,
      ...playbackTiming(60, 2.5),
      assertions: [
        ['replica-1.value', 'is', 1],
        ['replica-2.value', 'is', 0],
        ['replica-3.value', 'is', 0],
      ],
    },
    {
      caption: 'alice',
      interventions: [interventionAfterMs(10, readFromRegister('alice'))],
      ...playbackTiming(100, 3),
      assertions: [['alice.lastRead', 'is', 1]],
    },
    {
      caption: 'bob',
      interventions: [interventionAfterMs(20, readFromRegister('bob'))],
      ...playbackTiming(120, 3),
      decisive: true,
      assertions: [
        ['bob.lastRead', 'is', 0],
        ['violations', '>=', 1],
      ],
    },
    {
      caption: 'writeBack',
      restart: true,
      run: { settings: [{ path: 'services.main.readRepair', value: 'blocking' }] },
      interventions: [...slowWrite, interventionAfterMs(70, readFromRegister('alice'))],
      ...playbackTiming(160, 5),
      assertions: [
        ['alice.lastRead', 'is', 1],
        ['replica-2.value', 'is', 1],
      ],
    },
    {
      caption: 'bobAgain',
      interventions: [interventionAfterMs(20, readFromRegister('bob'))],
      ...playbackTiming(120, 3),
      decisive: true,
      assertions: [
        ['bob.lastRead', 'is', 1],
        ['violations', 'is', 0],
      ],
    },
    { caption: 'afterwards' },
  ],
};
