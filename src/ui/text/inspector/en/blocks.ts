/** Text about the longest-chain and Tendermint protocols. */
import { plural } from '../../format.ts';

interface BlockEventParams {
  readonly place: string;
  /** The names of all replicas at which the event happened. */
  readonly places: string;
  /** The display name of the client operation that the event is about. */
  readonly operationName: string;
  readonly height: number;
  readonly round: number;
  readonly requests: number;
  readonly discarded: number;
  readonly votes: number;
}
interface MessageEndpoints {
  readonly sender: string;
  readonly receiver: string;
}
interface BlockVoteParams extends MessageEndpoints {
  readonly height: number;
  readonly round: number;
  readonly hash: string;
}

export const blockchainText = {
  log: {
    'block-mined': (p: BlockEventParams) =>
      `${p.place} mines block ${p.height}, with ${plural(p.requests, 'request')}.`,
    'block-reorg': (p: BlockEventParams) =>
      `Reorg at ${p.places}: a longer chain has arrived, of height ${p.height}. Blocks discarded: ${p.discarded}.`,
    'block-confirmed': (p: BlockEventParams) =>
      `${p.place} confirms ${p.operationName}: enough blocks now stand on block ${p.height}.`,
    'block-read': (p: BlockEventParams) =>
      `${p.place} answers ${p.operationName} alone, from its confirmed blocks up to height ${p.height}.`,
    'block-conflict': (p: BlockEventParams) =>
      `Dropped at ${p.places}: ${p.operationName}. The chain has already spent that money.`,
    'block-proposed': (p: BlockEventParams) =>
      `${p.place} proposes block ${p.height} in round ${p.round}, with ${plural(p.requests, 'request')}.`,
    'block-locked': (p: BlockEventParams) =>
      `${p.votes} prevotes for block ${p.height} in round ${p.round}: it is locked and precommitted at ${p.places}.`,
    'block-decided': (p: BlockEventParams) =>
      `${p.votes} precommits for block ${p.height} in round ${p.round}: it is decided at ${p.places}.`,
    'block-next-round': (p: BlockEventParams) =>
      `Block ${p.height} is not decided yet. Round ${p.round} begins at ${p.places}, with the next proposer.`,
    'block-equivocated': (p: BlockEventParams) =>
      `${p.place} equivocates: it proposes two different blocks for height ${p.height}, one to each half of the replicas.`,
  },
  messages: {
    transaction: (p: MessageEndpoints & { operationName: string }) =>
      `${p.sender} passes ${p.operationName} to ${p.receiver}, to be put into a block.`,
    blocks: (p: MessageEndpoints & { firstHeight: number; lastHeight: number }) =>
      `${p.sender} sends ${p.receiver} ${p.firstHeight === p.lastHeight ? `block ${p.lastHeight}` : `blocks ${p.firstHeight} to ${p.lastHeight}`}.`,
    tip: (p: MessageEndpoints & { height: number }) =>
      `${p.sender} tells ${p.receiver} that its chain has height ${p.height}.`,
    'get-blocks': (p: MessageEndpoints) =>
      `${p.sender} asks ${p.receiver} for the blocks after the last one that both have.`,
    proposal: (p: BlockVoteParams) =>
      `${p.sender} proposes ${p.hash} to ${p.receiver} as block ${p.height}, in round ${p.round}.`,
    prevote: (p: BlockVoteParams) =>
      `${p.sender} sends ${p.receiver} its prevote for ${p.hash}: height ${p.height}, round ${p.round}.`,
    precommit: (p: BlockVoteParams) =>
      `${p.sender} sends ${p.receiver} its precommit for ${p.hash}: height ${p.height}, round ${p.round}.`,
    gossip: (p: MessageEndpoints & { height: number }) =>
      `${p.sender} tells ${p.receiver} that it is at height ${p.height}, and passes on the votes that it has for it.`,
    commit: (p: MessageEndpoints) =>
      `${p.sender} sends ${p.receiver} the blocks that it lacks, each with the precommits that decided it.`,
  },
  inspector: {
    chain: (p: { height: number; confirmedHeight: number }) =>
      `Its chain has height ${p.height}. It answers clients from the blocks up to height ${p.confirmedHeight}.`,
    idle: (p: { height: number }) => `It waits for a request to put into block ${p.height}.`,
    voting: (p: { height: number; round: number; step: string; quorumSize: number }) =>
      `It works on block ${p.height}: round ${p.round}, step ${p.step}. It needs ${p.quorumSize} matching votes.`,
    byzantine:
      'This replica is Byzantine: it sends each other replica the vote that one wants to hear.',
    mempool: 'Requests that wait for a block (mempool)',
    stale: 'Known blocks off its chain',
    proposer: 'Proposer of this round',
    locked: 'Locked block',
    valid: 'Last block with enough prevotes',
    inRound: (p: { hash: string; round: number }) => `${p.hash}, round ${p.round}`,
    none: 'none',
    votes: 'Votes of this round',
    voter: 'From',
    blocks: 'Newest blocks',
    headers: ['Height', 'Made by', 'Requests'],
    more: (p: { moreCount: number }) => `${p.moreCount} more`,
  },
  modelCard: {
    nakamoto: {
      reference: 'Nakamoto, “Bitcoin: A Peer-to-Peer Electronic Cash System” (2008), section 5.',
      simulated: [
        'Each replica finds blocks at random, exponentially distributed times, and fills them with the payments that are valid on its chain',
        'The longest chain wins; of two as long, the one seen first. Payments of discarded blocks wait for a block again',
        'A payment is answered once its block has enough confirmations; a read at once, from the confirmed blocks',
      ],
      leftOut: [
        'Hashing, signatures, fees and dishonest miners',
        'Difficulty adjustment: a side of a partition mines more slowly for as long as it lasts',
      ],
      blockInterval: 'Mean time between blocks',
      confirmations: 'Confirmations',
    },
    tendermint: {
      reference:
        'Buchman, Kwon and Milosevic, “The latest gossip on BFT consensus” (2018), Algorithm 1.',
      simulated: [
        'Propose, prevote, precommit: each vote needs more than two thirds of all replicas, 2f + 1 of 3f + 1',
        'Locks, and rounds with the next proposer and longer timeouts. Votes and locks are synced to disk before they are sent',
        'Gossip at each heartbeat replaces lost votes. Reads go into a block like payments',
      ],
      leftOut: [
        'Signatures are assumed, not computed; stake, penalties and changes of the validators',
        'A Byzantine replica equivocates, in a fixed or a random way, but does not lie to clients',
      ],
      timeout: 'Timeout of each step in round 0',
      timeoutDelta: 'Added in each further round',
    },
  },
};

export type BlockchainMessages = typeof blockchainText;
