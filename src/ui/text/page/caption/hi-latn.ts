import { list, duration, plural, rupees } from '../../format.ts';
import { readQuorumText, writeQuorumText } from './quorums.ts';
import type { SidesWithoutQuorum } from './quorums.ts';
import { upperFirst } from '../../datatypes/record.ts';
import { spellOutNumber } from '../../grammar/hi-latn.ts';
import type { CaptionMessages } from './en.ts';

const holds = ({ sideName, sizes }: SidesWithoutQuorum): string =>
  `Network partition. ${upperFirst(sideName ?? 'ek hisse')} mein ${list(sizes.map(String), 'ya')} ${sizes.at(-1) === 1 ? 'replica hai' : 'replicas hain'}`;

export const hiLatn: CaptionMessages = {
  fault: {
    partition: 'Network partition hai.',
    crashed: (p) => `${p.names} crash ho ${p.isPlural ? 'gaye' : 'gaya'}.`,
    paused: (p) => `${p.names} pause ${p.isPlural ? 'hain' : 'hai'}.`,
    cannotSend: (p) => `${p.names} ke messages nahi jaate.`,
    cannotReceive: (p) => `${p.names} ko messages nahi milte.`,
    isolated: (p) => `${p.names} ke messages na aate hain, na jaate.`,
    blockedAmong: (p) => `${p.names} ke beech kuch messages ruke hain.`,
    stranded: (p) => `${p.names} ka kisi replica se connection nahi.`,
    cutFromClients: (p) => `${p.names} tak clients nahi pahunchte.`,
    cut: (p) => `${plural(p.cableCount, 'cable kati hai', 'cables kati hain')}.`,
    storm: (p) => `${plural(p.cableCount, 'cable')} par toofan hai.`,
    lossy: (p) => `${plural(p.cableCount, 'cable')} par messages kho rahe hain.`,
    slow: (p) => `${plural(p.cableCount, 'cable dheemi hai', 'cables dheemi hain')}.`,
    slowDisk: (p) => `${p.names} ki disk dheemi hai.`,
    wrongClock: (p) => `${p.names} ki ghadi galat hai.`,
  },
  quorumSides: {
    enough: (p) =>
      `Network partition: har taraf read (${readQuorumText(p)}) aur write (${writeQuorumText(p)}), dono ke liye kaafi replicas hain.`,
    lacksWrite: (p) =>
      `${holds(p)}: read (${readQuorumText(p)}) ke liye kaafi, par write (${writeQuorumText(p)}) ke liye kam.`,
    lacksRead: (p) =>
      `${holds(p)}: read (${readQuorumText(p)}) ke liye kam, aur payment pehle read karta hai.`,
    lacksBoth: (p) =>
      `${holds(p)}: read (${readQuorumText(p)}) aur write (${writeQuorumText(p)}), dono ke liye kam.`,
  },
  shortage: {
    missedHeartbeats: (p) => `${p.names} ko heartbeat nahi mile, toh leader ko band maan liya.`,
    tooSlow: (p) => `${p.names} ko quorum ka jawab time par nahi milta.`,
    fewReplicas: (p) =>
      `Data sirf ${p.names} ke paas hai; baaki machines request aage bhejti hain.`,
    standIns: 'Sloppy quorum: jo replica na mile, uski jagah doosri machine jawab deti hai.',
    needs: (p) => `Yahan ${p.kind} ko ${p.total} mein se ${p.need} chahiye.`,
    noSide: (p) => `Kisi taraf ${p.kind} ke liye ${p.total} mein se ${p.need} nahi bache.`,
    hearEachOther: (p) =>
      p.have < 2 ? 'Koi do aapas mein nahi jude.' : `${p.have} se zyada aapas mein nahi jude.`,
    noLeader: (p) => `${p.names} ka leader se connection nahi.`,
    noPrimary: 'Write lene ko koi primary nahi bacha.',
    noQuorum: (p) => `${p.names} ke paas quorum nahi.`,
    noWriteQuorum: (p) => `${p.names} ke paas write ke liye quorum nahi.`,
  },
  headline: {
    oneWallet: (p) => `Ek wallet, ${plural(p.replicaCount, 'replica')}.`,
    sharedWallet: (p) => `${p.clients} customers, ek wallet, ${plural(p.replicaCount, 'replica')}.`,
    busiest: (p) => `${p.walletCount} mein se sabse busy wallet.`,
    oneOf: (p) => `Map par ${p.walletCount} mein se ek wallet hai.`,
    lag: 'Replication lag se stale reads.',
    lostToLag: 'Replication lag se payments kho gaye.',
    race: 'Quorum koi lock nahi hai.',
    anomalies: 'Kuch jawab galat mile.',
    contended: 'Contention se requests timeout.',
    overloaded: 'Overload: requests mana ho rahi hain.',
    rareHeartbeats: 'Heartbeats mein gap bahut lamba hai.',
    partition: 'Network kat gaya hai.',
    balances: (p) => `Ek wallet, ${spellOutNumber(p.balanceCount).toLowerCase()} balance.`,
    majority: 'Jawab sirf majority deti hai.',
    primary: 'Write sirf primary leta hai.',
    quorum: 'Quorum nahi, toh jawab nahi.',
    nobody: 'Kisi taraf jawab nahi milega.',
    allPay: 'Har taraf read bhi, payment bhi.',
    onePays: (p) => `Read aur payment sirf ${p.sideName} mein.`,
    oneReads: (p) => `Read sirf ${p.sideName} mein; payment band.`,
    cannotRead: (p) => `${p.sideName} mein read nahi, toh payment nahi.`,
    cannotPay: (p) => `${p.sideName} mein read chalu, payment band.`,
    onlyReads: 'Reads chalu, payments band.',
    someOnlyRead: 'Kuch replicas par sirf reads chalenge.',
    votedTwice: (p) => `Term ${p.term}: ${p.name} ne do vote diye.`,
    splitBrain: 'Ek se zyada leader hain.',
    down: (p) =>
      `${p.downCount === 1 ? 'Ek replica band hai' : `${p.downCount} replicas band hain`}.`,
    restGoOn: (p) => `${plural(p.downCount, 'replica')} band, baaki chal rahe hain.`,
    tooFew: 'Jawab dene ke liye replicas kam hain.',
    stranded: 'Clients ka connection kat gaya.',
    oneWay: 'Messages ek hi taraf pahunchte hain.',
    unheard: 'Kuch messages nahi pahunch rahe.',
    rerouted: 'Raasta lamba hua, partition nahi.',
    rough: 'Network ka bharosa nahi.',
    skew: 'Replica ki ghadi galat chal rahi hai.',
    disk: 'Replica ki disk dheemi hai.',
    fewReplicas: 'Har machine replica nahi hai.',
    severalFaults: 'Ek saath kai faults hain.',
    nobodyAnswered: 'Kisi ko jawab nahi mil raha.',
    someCannotAnswer: 'Kuch replicas jawab nahi de pa rahe.',
    leaderDown: 'Leader band ho gaya.',
    leaderCutOff: 'Leader majority se kat gaya.',
    noLeader: 'Abhi koi leader nahi hai.',
    'pre-vote': 'Election timeout ho gaya.',
    rivals: 'Kai candidates vote maang rahe hain.',
    vote: (p) => `${p.name} vote maang raha hai.`,
    elected: (p) => `${p.name} naya leader hai.`,
    repaired: 'Kharabi theek ho gayi.',
    lost: (p) => `Repair hua, par ${plural(p.lostWriteCount, 'payment')} gayab.`,
    stillApart: 'Repair hua, par replicas abhi alag hain.',
    someWrong: (p) =>
      `Repair hua. ${plural(p.wrongAnswerCount, 'jawab galat mila', 'jawab galat mile')}.`,
    noneWrong: 'Repair hua. Koi jawab galat nahi tha.',
  },
  miss: {
    otherLeader: (p) => `Yahan leader ${p.leader} tha, ${p.host} nahi.`,
    notYetLeader: (p) => `Yahan koi leader nahi tha, ${p.host} bhi nahi.`,
    noStop: 'Yahan payment us stop par nahi tha.',
    absent: (p) => `Ek fault nahi laga: yahan ${p.host} nahi hai.`,
  },
  unanswered: {
    paid: (p) => `Jawab nahi, par ${p.clientName} ke ${rupees(p.amount)} kat gaye.`,
    dropped: (p) => `${p.clientName} ke ${rupees(p.amount)} nahi kate.`,
    open: (p) => `${p.clientName} ke ${rupees(p.amount)} ka faisla baaki hai.`,
    uncounted: 'Payment fault se pehle ka hai, isliye gina nahi gaya.',
    why: {
      committed: (p) =>
        `${p.host} ne commit kar diya, par jawab time par nahi pahuncha. Committed entry har election mein bachti hai.`,
      inherited: (p) => `Entry ${p.host} ke paas thi. Usne election jeeta aur entry commit kar di.`,
      spread:
        'Timeout hone par write rollback nahi hota. Yeh write har chalu replica tak pahunch gaya.',
      declined:
        'Request timeout hui. Entry commit hui, par balance kam tha, toh payment decline hua.',
      'never-stored': 'Request timeout hui, aur kisi replica ne usko store nahi kiya.',
      outvoted: (p) =>
        `Jawab nahi aaya. Entry ${p.names} ke paas thi; ${p.host} uske bina election jeeta, toh entry drop ho gayi.`,
      overwritten: (p) =>
        `Jawab nahi aaya. Write ${p.names} ke paas tha, par ek naye write ne usko mita diya.`,
      inLog: (p) =>
        `Jawab nahi aaya. Entry ${p.names} ke paas hai; koi leader commit kare, tabhi gini jayegi.`,
      held: (p) =>
        `Jawab nahi aaya. Write ${p.names} ke paas hai aur rollback nahi hoga: ya toh phailega, ya overwrite hoga.`,
    },
  },
  caption: {
    contendedReads:
      'Ek wallet ke SERIAL reads Paxos mein takrate hain. Normal reads nahi takrate: R mein number chuniye.',
    contendedWrites:
      'Ek wallet ke payments ek doosre ka Paxos round tod dete hain, aur deadline nikal jaati hai.',
    overloaded:
      'Replica jitna nipta sakta hai usse zyada kaam aa raha hai, isliye uski queue bhar gayi.',
    rareHeartbeats: (p) =>
      `Leader har ${duration(p.heartbeat)} mein heartbeat bhejta hai, par follower ka timeout ${duration(p.minTimeout)} mein hi ho sakta hai.`,
    someOnlyRead:
      'Network partition. Jahan sirf read quorum hai, wahan writes mana hain aur reads stale ho sakte hain.',
    otherWallets:
      'Har side akele jawab deti hai. Is run ka traffic doosre wallets par hai, jo map par nahi hain.',
    replicas: (p) => `${p.replicaCount} replicas`,
    unheard: (p) => `${p.sender} ke messages ${p.receiver} tak nahi pahunchte.`,
    suspected: 'Jiske messages nahi aate, replica usko writes nahi bhejta.',
    unanswered: 'Kuch requests mana hui ya timeout hui.',
    wrong: 'Kuch jawab galat mile.',
    allUnanswered: 'Tab se kisi request ko jawab nahi mila.',
    onlyReplica:
      'Replica ek hi hai, aur usse connection nahi. Yeh CAP trade-off nahi hai: koi mode jawab nahi de pata.',
    unansweredAndWrong: 'Kuch mana ya timeout hui, kuch jawab galat mile.',
    lagGoesOn: 'Replication lag se anomalies ab bhi hoti hain.',
    paidFromStale: (p) =>
      `${p.clientName} ke ${rupees(p.amount)} us ${rupees(p.startBalance)} ke balance se kate, jismein ek confirmed payment gina hi nahi gaya tha.`,
    lostUpdate: (p) => `Lost update: ${p.explanation}`,
    overspent: (p) =>
      `Balance ${rupees(p.available)} tha, aur ${p.payments} kharch hue. Har payment confirm hua tha.`,
    waiting: (p) =>
      `${duration(p.minTimeout)} se ${duration(p.maxTimeout)} tak heartbeat na mile, toh follower election shuru karta hai.`,
    'pre-vote': (p) =>
      `Leader ki khabar na mile, toh follower pehle poochta hai ki ${p.need} votes milenge ya nahi (PreVote).`,
    rivals: (p) =>
      `Term ${p.term}: kisi ko ${p.need} votes na mile (split vote), toh agle timeout par naya term shuru hoga.`,
    vote: (p) =>
      `Term ${p.term} ka election: majority ke liye ${p.need} votes chahiye, ab tak ${p.votes} ${p.votes === 1 ? 'mila' : 'mile'}.`,
    elected: (p) => `Isne ${p.need} votes se term ${p.term} jeeta.`,
    noDetour: 'Raasta cable katne par badalta hai, kharab hone par nahi.',
    promoted: 'Isko bina vote ke promote kiya gaya.',
    leaderless: (p) => `${duration(p.duration)} tak request lene ko leader nahi tha.`,
    pausedLeader: (p) => `${p.name} ruka hai, aur khud ko ab bhi leader maanta hai.`,
    votedTwice: (p) =>
      `${p.name} apna vote bhool gaya. Ab ${p.names} dono usko gin sakte hain, toh ek term mein do leader ban sakte hain.`,
    catchingUp: 'Replicas phir jud gaye hain, par abhi sabki value ek nahi hui.',
    lostByClock:
      'Last write wins timestamp dekhta hai. Agar ghadi galat ho, toh purana write naye ko hara sakta hai.',
    lastWriteWins: 'Last write wins: sabse naye balance ne baaki balances ko mita diya.',
    toDownReplica: (p) =>
      `${p.isAdditional ? 'Iske alawa ' : ''}${plural(p.requestCount, 'request')} ko replica band mila.`,
    price: (p) => `${p.during}: ${p.share} ko jawab mila${p.counts}.`,
  },
};
