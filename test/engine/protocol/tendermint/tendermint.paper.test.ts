// @everyday
/**
 * Tests a single Tendermint replica, in a cluster of four, against Algorithm 1 of "The latest gossip on BFT consensus".
 */
import { expect, test } from 'vitest';
import { packOperationId } from '../../../../src/engine/model.ts';
import { createRegisterMachine } from '../../../../src/engine/protocol/state-machine/register.ts';
import type { LedgerBlock } from '../../../../src/engine/protocol/blocks.ts';
import { MAX_MEMPOOL_SIZE } from '../../../../src/engine/protocol/state-machine/blocks.ts';
import {
  bftQuorumSize,
  withBlockHash,
  maxByzantineReplicas,
} from '../../../../src/engine/protocol/tendermint/state.ts';
import { tendermintProtocol as protocol } from '../../../../src/engine/protocol/tendermint/tendermint.ts';

const payment = (client: number) =>
  ({
    id: packOperationId(client, 0),
    client,
    op: { f: 'update', key: 'wallet', change: { kind: 'pay', amount: 100 } },
  }) as const;
const block = (id: number, more: Partial<LedgerBlock> = {}): LedgerBlock =>
  withBlockHash({ parent: 0, height: 1, by: 0, requests: [payment(id)], ...more });
const A = block(1);
const B = block(2);
const NAMES = new Map<unknown, string>([
  [A.id, '1'],
  [B.id, '2'],
  [null, 'nil'],
]);

/** Runs one replica on its own. Its messages to itself arrive at once. At height 1, replica r leads round r. */
function replica(self = 3, byzantine: number[] = [], seed?: number) {
  const config = {
    replicas: [0, 1, 2, 3],
    wallets: createRegisterMachine({ wallet: 500 }),
    timeout: 300,
    timeoutDelta: 100,
    heartbeat: 1000,
    byzantine,
    equivocation: seed === undefined ? ('split' as const) : ('random' as const),
    seed: seed ?? 0,
  };
  const journal: never[] = [];
  const sent: { to: number; message: Record<string, unknown> }[] = [];
  const timers = new Map<string, number>();
  const replies: unknown[] = [];
  let state = protocol.boot(self, config, journal);
  const step = (input: object, losesOwn = false): void => {
    const own: object[] = [];
    const out = {
      send: (to: number, message: never) =>
        to === self ? own.push(message) : sent.push({ to, message }),
      persist: (record: never) => journal.push(record),
      setTimer: (timer: string, wait: number) => timers.set(timer, wait),
      cancelTimer: (timer: string) => timers.delete(timer),
      respond: (_id: number, reply: unknown) => replies.push(reply),
      note: () => {},
    };
    protocol.step(state, { now: 0, ...input } as never, config, out as never);
    if (!losesOwn) for (const message of own) step({ kind: 'deliver', from: self, message });
  };
  const hear = (message: { by: number } & Record<string, unknown>) =>
    step({ kind: 'deliver', from: message.by, message: { height: 1, ...message } });
  const api = {
    step,
    sent,
    timers,
    replies,
    state: () => state,
    proposal: (round: number, proposed: LedgerBlock, validRound = -1, more = {}) =>
      hear({ kind: 'proposal', by: round % 4, round, block: proposed, validRound, ...more }),
    votes(kind: string, round: number, value: LedgerBlock | null, from: number[], more = {}) {
      for (const by of from)
        hear({ kind, by, round, value: value?.id ?? null, serves: 0, ...more });
    },
    timeout(timer: string) {
      expect(timers.delete(timer)).toBe(true);
      step({ kind: 'timeout', timer });
    },
    restart() {
      state = protocol.boot(self, config, journal);
      timers.clear();
      step({ kind: 'started' });
    },
    cast: () =>
      sent
        .filter(({ to, message }) => to === (self + 1) % 4 && 'value' in message)
        .map(
          ({ message: { kind, round, value } }) =>
            `${String(kind)} ${String(round)} ${NAMES.get(value) ?? 'other'}`,
        ),
    /** Makes the replica lock block A in round 0, then ends that round without a decision. */
    lockA() {
      api.proposal(0, A);
      api.votes('prevote', 0, A, [0, 1]);
      api.votes('precommit', 0, null, [0, 1]);
      api.timeout('precommit');
      return api;
    },
  };
  return api;
}

test('any two quorums share a correct replica, and the correct replicas alone are a quorum', () => {
  for (let n = 1; n <= 16; n++) {
    expect(2 * bftQuorumSize(n) - n).toBeGreaterThan(maxByzantineReplicas(n));
    expect(bftQuorumSize(n)).toBeLessThanOrEqual(n - maxByzantineReplicas(n));
  }
  expect([4, 7, 10].map(bftQuorumSize)).toEqual([3, 5, 7]);
});

test('Algorithm 1, lines 22, 36, 49: a replica precommits after 2f + 1 prevotes and decides after 2f + 1 precommits', () => {
  const one = replica();
  one.step({ kind: 'invoke', request: payment(1) });
  one.proposal(0, A);
  one.votes('prevote', 0, A, [0, 0]);
  expect(one.cast()).toEqual(['prevote 0 1']);
  one.votes('prevote', 0, A, [1]);
  one.votes('precommit', 0, A, [0]);
  expect([one.cast(), one.replies]).toEqual([['prevote 0 1', 'precommit 0 1'], []]);
  one.votes('precommit', 0, A, [1]);
  expect(one.replies).toMatchObject([{ outcome: 'ok', data: 400 }]);
  expect(one.state()).toMatchObject({ block: A, locked: null, valid: null, log: [] });
});

test('Algorithm 1, line 22: a replica prevotes only for the first proposal from the round’s proposer', () => {
  const one = replica();
  one.proposal(0, B, -1, { by: 1 });
  expect(one.cast()).toEqual([]);
  one.proposal(0, A);
  one.proposal(0, B);
  expect(one.cast()).toEqual(['prevote 0 1']);
});

test('Algorithm 1, line 23: a block that repeats an already decided request is invalid', () => {
  const one = replica();
  one.proposal(0, A);
  one.votes('precommit', 0, A, [0, 1, 2]);
  one.proposal(0, block(7, { parent: A.id, height: 2, requests: A.requests }), -1, {
    by: 1,
    height: 2,
  });
  expect(one.cast().at(-1)).toBe('prevote 0 nil');
});

test.each([
  ['prevotes for it when it is proposed again', A, 'prevote 1 1'],
  ['prevotes nil when another block is proposed', B, 'prevote 1 nil'],
])(
  'Algorithm 1, line 23: a replica prevotes only for the block it is locked on, even after a restart (%s)',
  (_, proposed, vote) => {
    for (const restarts of [false, true]) {
      const one = replica().lockA();
      if (restarts) one.restart();
      one.proposal(1, proposed);
      one.votes('prevote', 1, null, [2]);
      expect(one.cast()).toContain(vote);
    }
  },
);

test('Algorithm 1, line 28: a locked replica prevotes for another block only after 2f + 1 prevotes for it in a later round', () => {
  const one = replica().lockA();
  one.proposal(2, B, 1);
  one.votes('prevote', 2, B, [0]);
  one.votes('prevote', 1, B, [0, 1]);
  expect([one.state().round, one.cast().length]).toEqual([2, 2]);
  one.votes('prevote', 1, B, [2]);
  expect(one.cast().at(-1)).toBe('prevote 2 2');
});

test('Algorithm 1, line 29: prevotes from a round before the locked round do not release the lock', () => {
  const one = replica();
  one.votes('prevote', 0, B, [0, 1, 2]);
  one.proposal(1, A);
  one.votes('prevote', 1, A, [0, 1]);
  expect(one.state().locked).toEqual({ block: A, round: 1 });
  one.proposal(2, B, 0);
  one.votes('prevote', 2, B, [0]);
  expect(one.cast().at(-1)).toBe('prevote 2 nil');
});

test('Algorithm 1, line 16: the proposer re-proposes its valid block, with the round in which it became valid', () => {
  const one = replica(1);
  one.step({ kind: 'invoke', request: payment(9) });
  one.proposal(0, A);
  one.votes('prevote', 0, A, [0, 2]);
  one.votes('precommit', 0, null, [0, 2]);
  one.timeout('precommit');
  expect(one.sent.find(({ message }) => message['kind'] === 'proposal')?.message).toMatchObject({
    round: 1,
    block: A,
    validRound: 0,
  });
});

test('Algorithm 1, line 36: prevotes that arrive after a nil precommit make the block valid, but not locked', () => {
  const one = replica();
  one.proposal(0, A);
  one.votes('prevote', 0, A, [0]);
  one.votes('prevote', 0, null, [1]);
  one.timeout('prevote');
  one.votes('prevote', 0, A, [2]);
  expect(one.cast()).toEqual(['prevote 0 1', 'precommit 0 nil']);
  expect(one.state()).toMatchObject({ locked: null, valid: { block: A, round: 0 } });
});

test('Algorithm 1, lines 34, 44, 47, 57: vote timeouts start only after 2f + 1 votes, and timeouts grow with each round', () => {
  const one = replica();
  one.step({ kind: 'invoke', request: payment(1) });
  expect([...one.timers]).toEqual([['propose', 300]]);
  one.timeout('propose');
  one.votes('prevote', 0, null, [0]);
  expect([...one.timers]).toEqual([]);
  one.votes('prevote', 0, null, [1]);
  expect(one.cast()).toEqual(['prevote 0 nil', 'precommit 0 nil']);
  one.votes('precommit', 0, null, [0, 1]);
  one.timeout('precommit');
  expect([...one.timers]).toEqual([['propose', 400]]);
});

test('Algorithm 1, line 49: a replica decides on a block precommitted in an earlier round once it receives the proposal', () => {
  const one = replica().lockA();
  one.votes('precommit', 0, B, [0, 1, 2]);
  expect(one.state().block.height).toBe(0);
  one.proposal(0, B);
  expect(one.state().block).toBe(B);
});

test('Algorithm 1, line 55: skipping to a later round takes messages from f + 1 replicas in that round; f are not enough', () => {
  const one = replica();
  one.votes('prevote', 5, null, [0]);
  one.votes('precommit', 5, null, [0]);
  expect(one.state().round).toBe(0);
  one.votes('prevote', 5, A, [1]);
  expect(one.state().round).toBe(5);
});

test('a restarted replica does not vote again in the same step', () => {
  const one = replica();
  one.proposal(0, A);
  one.restart();
  one.proposal(0, B);
  one.timeout('propose');
  expect(one.cast()).toEqual(['prevote 0 1']);
});

test('a Byzantine replica proposes two blocks and echoes each peer’s own vote back to that peer', () => {
  const one = replica(0, [0]);
  one.step({ kind: 'invoke', request: payment(1) });
  one.votes('prevote', 0, A, [1]);
  one.votes('prevote', 0, B, [2]);
  const of = (kind: string) => one.sent.filter(({ message }) => message['kind'] === kind);
  expect(
    new Set(of('proposal').map(({ message }) => (message['block'] as LedgerBlock).id)).size,
  ).toBe(2);
  expect(of('prevote')).toMatchObject([
    { to: 1, message: { by: 0, value: A.id } },
    { to: 2, message: { by: 0, value: B.id } },
  ]);
});

test.each([
  ['lists a payment twice', block(1, { requests: [payment(1), payment(1)] })],
  ['has the wrong height', block(1, { height: 2 })],
  ['has the wrong parent', block(1, { parent: 5 })],
])(
  'Algorithm 1, lines 23, 49: an invalid block gets a nil prevote and is never decided (it %s)',
  (_, invalid) => {
    const one = replica();
    one.proposal(0, invalid);
    one.votes('precommit', 0, invalid, [0, 1, 2]);
    expect([one.cast(), one.state().block.height]).toEqual([['prevote 0 nil'], 0]);
  },
);

test('Algorithm 1, line 49: a replica does not decide on a forged block that carries another block’s id', () => {
  const one = replica();
  one.proposal(0, { ...B, id: A.id });
  one.proposal(0, A);
  one.votes('precommit', 0, A, [0, 1, 2]);
  expect(one.state().block).toBe(A);
});

test('if a proposer’s message to itself is dropped, it still prevotes for its own proposal at the next heartbeat', () => {
  const one = replica(0);
  one.step({ kind: 'invoke', request: payment(1) }, true);
  expect(one.cast()).toEqual([]);
  one.step({ kind: 'timeout', timer: 'gossip' });
  expect([one.cast(), one.state().messagesToSelf]).toEqual([['prevote 0 1'], []]);
});

test('a block whose prevote quorum arrives late is proposed again in a later round (Algorithm 1, line 42)', () => {
  const one = replica(2);
  one.votes('prevote', 1, null, [0, 1]);
  one.proposal(0, A);
  one.votes('prevote', 0, A, [0, 1, 3]);
  one.votes('prevote', 2, null, [0, 1]);
  expect(one.sent.find(({ message }) => message['kind'] === 'proposal')?.message).toMatchObject({
    round: 2,
    block: A,
    validRound: 0,
  });
});

test('a replica decides every block in a catch-up commit message, even if it already has the precommits for one of them', () => {
  const one = replica();
  const chain = [A];
  for (const height of [2, 3, 4]) chain.push(block(height, { height, parent: chain.at(-1)!.id }));
  const proofs = chain.map((each) => {
    const { height, id: value } = each;
    return [
      { kind: 'proposal', by: height - 1, height, round: 0, block: each, validRound: -1 },
      ...[0, 1, 2].map((by) => ({ kind: 'precommit', by, height, round: 0, value, serves: 0 })),
    ];
  });
  for (const message of [...proofs[1]!, { kind: 'commit', log: proofs.flat() }])
    one.step({ kind: 'deliver', from: 0, message });
  expect(one.state().block).toBe(chain.at(-1));
});

test('over many failed rounds, the message log stays bounded but keeps the votes for the valid block', () => {
  const one = replica().lockA();
  const sizes = Array.from({ length: 40 }, (_, index) => {
    for (const kind of ['prevote', 'precommit']) one.votes(kind, index + 1, null, [0, 1, 2]);
    one.timeout('precommit');
    return one.state().log.length;
  });
  expect([one.state().round, Math.max(...sizes)]).toEqual([41, Math.max(...sizes.slice(0, 8))]);
  expect(one.state().log.filter(({ round }) => round === 0).length).toBeGreaterThanOrEqual(4);
});

test('one sender cannot flood the message log with votes for later rounds or the next height', () => {
  const one = replica();
  for (let round = 2; round < 50; round++)
    for (const height of [1, 2]) one.votes('prevote', round, null, [0], { height });
  expect(one.state()).toMatchObject({ round: 0, log: [{ round: 49 }], nextHeightMessages: [] });
});

test('a full mempool refuses new requests, but not a retry of a request that is already in the mempool', () => {
  const one = replica();
  for (let client = 0; client <= MAX_MEMPOOL_SIZE; client++)
    one.step({ kind: 'invoke', request: payment(client) });
  one.step({ kind: 'invoke', request: payment(0) });
  one.step({ kind: 'deliver', from: 0, message: { kind: 'transaction', request: payment(5000) } });
  expect(one.replies).toMatchObject([{ outcome: 'failed', why: 'overload' }]);
  expect(one.state().mempool.size).toBe(MAX_MEMPOOL_SIZE);
});

test('a Byzantine replica’s random proposals and votes are determined by its seed', () => {
  const sentWith = (seed: number): string => {
    const one = replica(0, [0], seed);
    for (const client of [1, 2]) one.step({ kind: 'invoke', request: payment(client) });
    one.votes('prevote', 0, A, [1, 2]);
    return JSON.stringify(one.sent);
  };
  expect(new Set(Array.from({ length: 20 }, (_, seed) => sentWith(seed))).size).toBeGreaterThan(15);
  expect(sentWith(7)).toBe(sentWith(7));
});
