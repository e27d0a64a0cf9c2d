/**
 * Implements a Byzantine replica that equivocates, which means that it sends conflicting proposals
 * and votes. It also ignores its lock on a block, and relays no messages. The `equivocation`
 * setting selects its strategy.
 */
import { hashIntegers } from '../../causality/hash.ts';
import type { ReplicaId } from '../../model.ts';
import type { BlockProposal, SignedMessage, Vote } from './messages.ts';
import { buildNextBlock, proposalsIn, withBlockHash } from './state.ts';
import type { TendermintConfig, TendermintEffects, TendermintState } from './state.ts';

interface Equivocation {
  /** Returns the proposals to send to replica `to` instead of the real proposal. */
  proposals(state: TendermintState, real: BlockProposal, to: ReplicaId): BlockProposal[];
  /**
   * Returns the votes with which a Byzantine replica answers the vote `heard`. They go to the
   * honest replica that sent `heard`.
   */
  votes(state: TendermintState, heard: Vote): Vote[];
}

/**
 * The `split` strategy: propose a different block to each half of the replicas, and echo every vote
 * back to its sender. At every third height, one of the two blocks also repeats requests that were
 * already decided.
 */
const split: Equivocation = {
  proposals(state, real, to) {
    const waiting = [...state.mempool.values()];
    const repeated = real.height % 3 === 0 ? state.block.requests : [];
    const isFirstHalf = 2 * to < state.config.replicas.length;
    const block = buildNextBlock(state, isFirstHalf ? waiting : [...repeated, ...waiting.slice(1)]);
    return [{ ...real, block, validRound: -1 }];
  },
  votes: ({ self }, heard) => [{ ...heard, by: self }],
};

/** Picks one of `options` by hashing `keys`, so that all Byzantine replicas make the same repeatable choice. */
const drawn = <T>({ config }: TendermintState, keys: readonly number[], options: readonly T[]): T =>
  options[hashIntegers([config.seed, ...keys]) % options.length]!;

/**
 * Returns the proposals from which a Byzantine proposer can choose. They include valid blocks,
 * invalid blocks, and a proposal with a false `validRound`.
 */
function forgeries(state: TendermintState, real: BlockProposal): BlockProposal[] {
  const waiting = [...state.mempool.values()];
  const whole = buildNextBlock(state, waiting);
  const partial = buildNextBlock(state, waiting.slice(1));
  const blocks = [
    whole,
    partial,
    buildNextBlock(state, waiting.toReversed()),
    buildNextBlock(state, [...waiting, ...waiting]),
    buildNextBlock(state, [...state.block.requests, ...waiting]),
    withBlockHash({ ...whole, parent: state.block.parent }),
    withBlockHash({ ...whole, height: whole.height + 1 }),
    { ...partial, id: whole.id },
  ];
  return [
    real,
    ...blocks.map((block) => ({ ...real, block, validRound: -1 })),
    { ...real, block: partial, validRound: real.round - 1 },
  ];
}

/**
 * The `random` strategy: pick two proposals, possibly forged, and send each peer one, both or
 * neither. Votes are random too.
 */
const random: Equivocation = {
  proposals(state, real, to) {
    const { height, round } = real;
    const all = forgeries(state, real);
    const a = drawn(state, [height, round, 0], all);
    const b = drawn(state, [height, round, 1], all);
    return drawn(state, [height, round, 2, to], [[a], [a], [a], [b], [b], [a, b], []]);
  },
  votes(state, heard) {
    const { by, height, round, kind } = heard;
    const keys = [height, round, kind === 'prevote' ? 3 : 4, by];
    const same = { ...heard, by: state.self };
    const nil = { ...same, value: null };
    const rivals = proposalsIn(state).filter(({ block }) => block.id !== heard.value);
    const rival = { ...same, value: rivals.at(-1)?.block.id ?? null };
    const early = { ...same, kind: 'precommit' } as const;
    const later = { ...same, round: round + drawn(state, [...keys, 0], [1, 2, 50]) };
    return drawn(state, keys, [
      [same],
      [same],
      [same, early],
      [same, nil],
      [nil],
      [rival],
      [later],
      [],
    ]);
  },
};

const BY_SETTING: Record<TendermintConfig['equivocation'], Equivocation> = { split, random };

/**
 * Broadcasts a message as a Byzantine replica does. The real message goes only to the replica
 * itself, and the others get forged proposals.
 */
export function broadcastAsByzantine(
  state: TendermintState,
  message: SignedMessage,
  out: TendermintEffects,
): void {
  const { self, config } = state;
  out.send(self, message);
  if (message.kind !== 'proposal') return;
  const sent = new Set<number>();
  for (const to of config.replicas) {
    for (const proposal of BY_SETTING[config.equivocation].proposals(state, message, to)) {
      sent.add(proposal.block.id);
      if (to !== self) out.send(to, proposal);
    }
  }
  const { height, round } = message;
  if (sent.size > 1) out.note({ kind: 'block-equivocated', height, round });
}

/** Makes a Byzantine replica answer the votes of the honest replica `from` with forged votes. */
export function replyWithForgedVotes(
  state: TendermintState,
  from: ReplicaId,
  messages: readonly SignedMessage[],
  out: TendermintEffects,
): void {
  const { byzantine, equivocation } = state.config;
  if (byzantine.includes(from)) return;
  for (const message of messages)
    if (message.kind !== 'proposal' && message.by === from)
      for (const vote of BY_SETTING[equivocation].votes(state, message)) out.send(from, vote);
}
