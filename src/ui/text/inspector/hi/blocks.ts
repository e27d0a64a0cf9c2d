import type { BlockchainMessages } from '../en/blocks.ts';

export const blockchainText: BlockchainMessages = {
  log: {
    'block-mined': (p) => `${p.place} block ${p.height} माइन करता है। उसमें रिक्वेस्ट: ${p.requests}।`,
    'block-reorg': (p) =>
      `${p.places} पर reorg: height ${p.height} की ज़्यादा लंबी chain आ गई। हटाए गए block: ${p.discarded}।`,
    'block-confirmed': (p) =>
      `${p.place} पर कन्फ़र्म: ${p.operationName}। Block ${p.height} के ऊपर अब काफ़ी block बन चुके हैं।`,
    'block-read': (p) =>
      `${p.place} height ${p.height} तक के कन्फ़र्म block से अकेले जवाब देता है: ${p.operationName}।`,
    'block-conflict': (p) =>
      `${p.places} पर रद्द: ${p.operationName}। Chain में वे पैसे पहले ही ख़र्च हो चुके हैं।`,
    'block-proposed': (p) =>
      `${p.place} round ${p.round} में block ${p.height} का प्रस्ताव रखता है। उसमें रिक्वेस्ट: ${p.requests}।`,
    'block-locked': (p) =>
      `Round ${p.round} में block ${p.height} को ${p.votes} prevote मिले: ${p.places} पर वह lock और precommit हुआ।`,
    'block-decided': (p) =>
      `Round ${p.round} में block ${p.height} को ${p.votes} precommit मिले: ${p.places} पर वह तय हो गया।`,
    'block-next-round': (p) =>
      `Block ${p.height} अभी तय नहीं हुआ। ${p.places} पर अगले proposer के साथ round ${p.round} शुरू होता है।`,
    'block-equivocated': (p) =>
      `${p.place} दोहरी बात करता है (equivocation): height ${p.height} के लिए आधे replica को एक block भेजता है, आधों को दूसरा।`,
  },
  messages: {
    transaction: (p) =>
      `${p.sender} block में डालने के लिए ${p.receiver} को भेजता है: ${p.operationName}।`,
    blocks: (p) =>
      `${p.sender}, ${p.receiver} को ${p.firstHeight === p.lastHeight ? `block ${p.lastHeight}` : `${p.firstHeight} से ${p.lastHeight} तक के block`} भेजता है।`,
    tip: (p) => `${p.sender}, ${p.receiver} को बताता है कि उसकी chain की height ${p.height} है।`,
    'get-blocks': (p) =>
      `${p.sender}, ${p.receiver} से दोनों के आख़िरी साझा block के बाद वाले block माँगता है।`,
    proposal: (p) =>
      `${p.sender} round ${p.round} में ${p.receiver} को block ${p.height} के लिए ${p.hash} का प्रस्ताव भेजता है।`,
    prevote: (p) =>
      `${p.sender}, ${p.receiver} को ${p.hash} के लिए अपना prevote भेजता है: height ${p.height}, round ${p.round}।`,
    precommit: (p) =>
      `${p.sender}, ${p.receiver} को ${p.hash} के लिए अपना precommit भेजता है: height ${p.height}, round ${p.round}।`,
    gossip: (p) =>
      `${p.sender}, ${p.receiver} को बताता है कि वह height ${p.height} पर है, और उसके लिए मिले वोट आगे भेजता है।`,
    commit: (p) =>
      `${p.sender}, ${p.receiver} को छूटे हुए block भेजता है, हर एक के साथ उसे तय करने वाले precommit।`,
  },
  inspector: {
    chain: (p) =>
      `इसकी chain की height ${p.height} है। क्लाइंट को यह height ${p.confirmedHeight} तक के block से जवाब देता है।`,
    idle: (p) => `यह block ${p.height} में डालने के लिए रिक्वेस्ट का इंतज़ार कर रहा है।`,
    voting: (p) =>
      `यह block ${p.height} पर काम कर रहा है: round ${p.round}, step ${p.step}। इसे एक जैसे ${p.quorumSize} वोट चाहिए।`,
    byzantine: 'यह replica Byzantine है: हर replica को वही वोट भेजता है जो वह सुनना चाहता है।',
    mempool: 'Block के इंतज़ार में रिक्वेस्ट (mempool)',
    stale: 'इसकी chain से बाहर के block',
    proposer: 'इस round का proposer',
    locked: 'Lock किया हुआ block',
    valid: 'काफ़ी prevote वाला आख़िरी block',
    inRound: (p) => `${p.hash}, round ${p.round}`,
    none: 'कोई नहीं',
    votes: 'इस round के वोट',
    voter: 'किसने दिया',
    blocks: 'सबसे नए block',
    headers: ['Height और hash', 'किसने बनाया', 'रिक्वेस्ट'],
    more: (p) => `${p.moreCount} और`,
  },
  modelCard: {
    nakamoto: {
      reference: 'Nakamoto, “Bitcoin: A Peer-to-Peer Electronic Cash System” (2008), खंड 5।',
      simulated: [
        'हर replica को रैंडम समय पर (exponential distribution) block मिलता है, और वह उसमें अपनी chain पर मान्य पेमेंट भरता है',
        'सबसे लंबी chain जीतती है; बराबर हों तो जो पहले दिखी। हटाए गए block के पेमेंट फिर से block का इंतज़ार करते हैं',
        'पेमेंट का जवाब तब मिलता है जब उसके block को काफ़ी confirmation मिल जाएँ; read का तुरंत, कन्फ़र्म block से',
      ],
      leftOut: [
        'Hashing, signature, फ़ीस और बेईमान miner',
        'Difficulty adjustment: जब तक partition रहता है, हर हिस्सा धीरे माइन करता है',
      ],
      blockInterval: 'दो block के बीच औसत समय',
      confirmations: 'ज़रूरी confirmation',
    },
    tendermint: {
      reference:
        'Buchman, Kwon और Milosevic, “The latest gossip on BFT consensus” (2018), Algorithm 1।',
      simulated: [
        'Propose, prevote, precommit: हर वोटिंग में सारे replica के दो-तिहाई से ज़्यादा वोट चाहिए, यानी 3f + 1 में से 2f + 1',
        'Lock, और अगले proposer और लंबे timeout वाले round। वोट और lock भेजने से पहले डिस्क पर लिखे जाते हैं',
        'खोए हुए वोट हर heartbeat पर gossip से दोबारा आते हैं। Read भी पेमेंट की तरह block में जाते हैं',
      ],
      leftOut: [
        'Signature मान लिए गए हैं, उनकी गणना नहीं होती; stake, जुर्माने और validator का बदलना',
        'Byzantine replica तय या random तरीक़े से दोहरी बात करता है, पर क्लाइंट से झूठ नहीं बोलता',
      ],
      timeout: 'Round 0 में हर step का timeout',
      timeoutDelta: 'हर अगले round में इतना ज़्यादा',
    },
  },
};
