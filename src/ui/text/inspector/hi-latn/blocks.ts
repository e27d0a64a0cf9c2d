import type { BlockchainMessages } from '../en/blocks.ts';

export const blockchainText: BlockchainMessages = {
  log: {
    'block-mined': (p) =>
      `${p.place} block ${p.height} mine karta hai. Usmein requests: ${p.requests}.`,
    'block-reorg': (p) =>
      `${p.places} par reorg: height ${p.height} ki zyada lambi chain aa gayi. Hataye gaye blocks: ${p.discarded}.`,
    'block-confirmed': (p) =>
      `${p.place} par confirm: ${p.operationName}. Block ${p.height} ke upar ab kaafi blocks ban chuke hain.`,
    'block-read': (p) =>
      `${p.place} height ${p.height} tak ke confirmed blocks se akele jawab deta hai: ${p.operationName}.`,
    'block-conflict': (p) =>
      `${p.places} par radd: ${p.operationName}. Chain mein woh paise pehle hi kharch ho chuke hain.`,
    'block-proposed': (p) =>
      `${p.place} round ${p.round} mein block ${p.height} propose karta hai. Usmein requests: ${p.requests}.`,
    'block-locked': (p) =>
      `Round ${p.round} mein block ${p.height} ko ${p.votes} prevotes mile: ${p.places} par woh lock aur precommit hua.`,
    'block-decided': (p) =>
      `Round ${p.round} mein block ${p.height} ko ${p.votes} precommits mile: ${p.places} par woh decide ho gaya.`,
    'block-next-round': (p) =>
      `Block ${p.height} abhi decide nahi hua. ${p.places} par agle proposer ke saath round ${p.round} shuru hota hai.`,
    'block-equivocated': (p) =>
      `${p.place} equivocate karta hai: height ${p.height} ke liye aadhe replicas ko ek block bhejta hai, aadhon ko doosra.`,
  },
  messages: {
    transaction: (p) =>
      `${p.sender} block mein daalne ke liye ${p.receiver} ko bhejta hai: ${p.operationName}.`,
    blocks: (p) =>
      `${p.sender}, ${p.receiver} ko ${p.firstHeight === p.lastHeight ? `block ${p.lastHeight}` : `${p.firstHeight} se ${p.lastHeight} tak ke blocks`} bhejta hai.`,
    tip: (p) => `${p.sender}, ${p.receiver} ko batata hai ki uski chain ki height ${p.height} hai.`,
    'get-blocks': (p) =>
      `${p.sender}, ${p.receiver} se dono ke aakhri common block ke baad wale blocks maangta hai.`,
    proposal: (p) =>
      `${p.sender} round ${p.round} mein ${p.receiver} ko block ${p.height} ke liye ${p.hash} propose karta hai.`,
    prevote: (p) =>
      `${p.sender}, ${p.receiver} ko ${p.hash} ke liye apna prevote bhejta hai: height ${p.height}, round ${p.round}.`,
    precommit: (p) =>
      `${p.sender}, ${p.receiver} ko ${p.hash} ke liye apna precommit bhejta hai: height ${p.height}, round ${p.round}.`,
    gossip: (p) =>
      `${p.sender}, ${p.receiver} ko batata hai ki woh height ${p.height} par hai, aur uske liye mile votes aage bhejta hai.`,
    commit: (p) =>
      `${p.sender}, ${p.receiver} ko chhoote hue blocks bhejta hai, har ek ke saath usko decide karne wale precommits.`,
  },
  inspector: {
    chain: (p) =>
      `Iski chain ki height ${p.height} hai. Clients ko yeh height ${p.confirmedHeight} tak ke blocks se jawab deta hai.`,
    idle: (p) => `Yeh block ${p.height} mein daalne ke liye request ka wait kar raha hai.`,
    voting: (p) =>
      `Yeh block ${p.height} par kaam kar raha hai: round ${p.round}, step ${p.step}. Isko ek jaise ${p.quorumSize} votes chahiye.`,
    byzantine:
      'Yeh replica Byzantine hai: har replica ko wahi vote bhejta hai jo woh sunna chahta hai.',
    mempool: 'Block ke wait mein requests (mempool)',
    stale: 'Iski chain se bahar ke blocks',
    proposer: 'Is round ka proposer',
    locked: 'Lock kiya hua block',
    valid: 'Kaafi prevotes wala aakhri block',
    inRound: (p) => `${p.hash}, round ${p.round}`,
    none: 'koi nahi',
    votes: 'Is round ke votes',
    voter: 'Kisne diya',
    blocks: 'Sabse naye blocks',
    headers: ['Height', 'Kisne banaya', 'Requests'],
    more: (p) => `${p.moreCount} aur`,
  },
  modelCard: {
    nakamoto: {
      reference: 'Nakamoto ka Bitcoin paper (2008), section 5.',
      simulated: [
        'Har replica ko random time par (exponential distribution) block milta hai, aur woh usmein apni chain par valid payments bharta hai',
        'Sabse lambi chain jeetti hai; barabar hon toh jo pehle dikhi. Hataye gaye blocks ke payments phir se block ka wait karte hain',
        'Payment ka jawab tab milta hai jab uske block ko kaafi confirmations mil jayein; read ka turant, confirmed blocks se',
      ],
      leftOut: [
        'Hashing, signatures, fees aur beimaan miners',
        'Difficulty adjustment: jab tak partition rehta hai, har side dheere mine karti hai',
      ],
      blockInterval: 'Do blocks ke beech average time',
      confirmations: 'Confirmations',
    },
    tendermint: {
      reference:
        'Buchman, Kwon aur Milosevic ka Tendermint paper (2018, arXiv:1807.04938), Algorithm 1.',
      simulated: [
        'Propose, prevote, precommit: har voting mein saare replicas ke do-tihai se zyada votes chahiye, yaani 3f + 1 mein se 2f + 1',
        'Locks, aur agle proposer aur lambe timeouts wale rounds. Votes aur locks bhejne se pehle disk par likhe jaate hain',
        'Khoye hue votes har heartbeat par gossip se dobara aate hain. Reads bhi payments ki tarah block mein jaate hain',
      ],
      leftOut: [
        'Signatures maan liye gaye hain, compute nahi hote; stake, jurmaane aur validators ka badalna',
        'Byzantine replica tay ya random tareeke se equivocate karta hai, par clients se jhooth nahi bolta',
      ],
      timeout: 'Round 0 mein har step ka timeout',
      timeoutDelta: 'Har agle round mein itna zyada',
    },
  },
};
