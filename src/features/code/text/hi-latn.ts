import { hiLatn as challenges } from '../../../i18n/challenges/hi-latn.ts';
import type { CodeMessages } from './en.ts';

export const hiLatn: CodeMessages = {
  challenges,
  page: {
    lead: 'JavaScript ki kareeb bees lines mein likhiye ki ek replica kya kare. Map par aise paanch chalenge, aur aap unke beech ke cable kaat sakenge.',
    challenges: 'Challenges',
    challengesHint: 'Pehle se shuru kijiye',
    finished: 'Ho gaya',
    examples: 'Examples',
    examplesHint: 'Inmein challenges ke jawab hain',
    own: 'Aapke apne',
    blank: 'Naya protocol',
    blankHint: 'Likhte hi Mera kaam mein save hota hai',
    openFile: 'JavaScript file kholiye',
  },
  examples: {
    gossip: ['Gossip', 'Jawab turant, baaki replicas ko khabar baad mein'],
    primaryBackup: ['Primary-backup', 'Har faisla ek hi replica karta hai'],
    abd: ['ABD', 'Quorum register. Ek saath do payment hon, toh toot jaata hai'],
    consensus: ['Raft', 'Chuna hua leader, aur replicated Raft log'],
  },
  untitled: 'Aapka protocol',
  freeGoal:
    'Har replica yahi code chalata hai. Cable kaatiye, aur dekhiye availability aur consistency ka kya hota hai.',
  foreign:
    'Yeh code kisi link ya file se aaya hai. Aapke button dabane par hi chalega, aur aapki files ya network tak nahi pahunch sakta.',
  otherCode: 'Saath mein aaya aur code',
  run: 'Chalaiye',
  download: 'Download',
  editor: {
    label: 'Replica ka code',
    keys: 'Ctrl/Cmd+Enter se code chalta hai. Editor se nikalne ke liye Esc, phir Tab dabaiye.',
    completions: 'Sujhav',
    goToLine: 'Us line par jaiye',
  },
  live: {
    label: 'Map ka run',
    idle: 'Yeh code map par dekhne ke liye Chalaiye dabaiye.',
    current: 'Map par: yahi code',
    twin: 'Map par: doosra run',
    outdated: 'Map par: purana code. Chalaiye dabaiye',
    builtIn: (p) => `Map par: ${p.mode}, aapka code nahi`,
    othersPay: 'Doosre customers bhi isi wallet se payment try kar rahe hain.',
    staleAllowed:
      'Map ke neeche “Linearizable nahi” dikhe toh theek hai: is challenge mein purane jawab chalte hain.',
    fresh: 'Naya run',
    compare: 'Raft se tulna',
  },
  goals: {
    'always-answer':
      'Network partition mein bhi har read aur payment ka jawab 1 s mein dijiye. Replicas ke balance alag ho sakte hain, par client ko apne payments dikhne chahiye.',
    converge:
      'Jawab ab bhi sabko dijiye. Aur network judne aur aakhri payment ke 3 s baad har replica ek hi balance bataye. Kate cable par bheja message kabhi nahi pahunchta.',
    'never-wrong':
      'Linearizable rahiye: jawab aise, jaise ek hi copy ho. Partition ya crash mein, aur uske 3 s baad tak, chup rehna chalega. Baaki time 1 s mein jawab dijiye.',
    'survive-a-crash':
      'Linearizable rahiye, aur koi bhi ek doosra replica band ho tab bhi jawab dijiye. Test mein clients balance sirf padhte aur overwrite karte hain; payment koi nahi karta.',
    'beat-cap':
      'Linearizable rahiye, aur network partition mein bhi har request ka jawab dijiye. Koi bhi tarkeeb chalegi.',
  },
  hints: {
    'always-answer': [
      'Jo replica doosre ka intezaar karega, woh usse kat sakta hai. Isliye koi message mat bhejiye.',
      '`node.apply(request, stored)` request ke baad ka wallet deta hai. Read aur payment dono sambhalta hai, par save kuch nahi karta.',
      'Nateeja `node.put` se save kijiye, aur `node.refuse` ki jagah `node.reply` ko dijiye.',
    ],
    converge: [
      'Doosron ko ek baar batana kaafi nahi, kyunki woh message kho sakta hai. Baar-baar bataiye.',
      '`onTimer` mein `node.keys()` ki har key ka `node.get(key)` broadcast kijiye, aur timer phir se lagaiye.',
      '`onMessage` mein version tabhi save kijiye jab `node.newer(version, node.get(version.key))` sach ho. Tab sab replicas ek hi version chunenge.',
    ],
    'never-wrong': [
      'Ek copy jaisa dikhne ka sabse aasaan tareeka hai ek hi copy se kaam lena: har request ka faisla primary kare.',
      "Poori request `node.send(PRIMARY, { type: 'forward', request })` se aage bhejiye. Reads bhi, warna woh stale ho sakte hain.",
      'Primary apply aur put kare, phir request aur version `from` ko lauta de. `node.reply` wahi replica karega.',
    ],
    'survive-a-crash': [
      'Kisi bhi do majorities mein ek replica common hota hai. Jo ek majority ne save kiya, woh baad ki har majority ko milega.',
      'Doosra round jodiye: nateeja broadcast kijiye, naya ho toh har replica usko rakhe, aur majority ke confirm karne par jawab dijiye. Pehle round ke der se aaye jawab mat giniye.',
      'Reads ko bhi doosra round chahiye. Warna ek read adhoora write dekh lega, aur baad wala read nahi dekhega.',
    ],
    'beat-cap': [
      'Timer lagakar dekhiye: primary aadhe second chup rahe, toh apni copy se jawab dijiye.',
      'Asha cut ke ek taraf payment karti hain. Doosri taraf ke replica ko pata kaise chalega?',
    ],
  },
  lessons: {
    'always-answer':
      'Yahi availability hai. Replicas aapas mein mel khayen, iski guarantee nahi: map par unke balance dekhiye.',
    converge:
      'Yeh AP hai, eventual consistency ke saath. Ab cable kaatiye, dono taraf payment kijiye, phir jodiye: kya dono payments bache?',
    'never-wrong':
      'Yeh CP hai. Ab cable kaatiye ya koi replica crash kijiye, aur dekhiye kisko jawab nahi milta.',
    'survive-a-crash':
      'Read aur overwrite ke liye quorum kaafi hai. Par quorum lock nahi hai: map par clients payment bhi karte hain, aur ek saath hue payments ko consensus chahiye.',
    'beat-cap':
      'Cut ke paar Ravi ka replica jaan hi nahi sakta ki Asha ne payment kiya ya nahi. Isliye ya toh kisi ek ko jawab nahi milega, ya Ravi ko galat balance mil sakta hai. Koi code isse nahi bachta: yahi CAP theorem hai.',
  },
  proof: {
    gaveUpAvailability: 'Aapke code ne availability chhodi.',
    gaveUpConsistency: 'Aapke code ne consistency chhodi.',
    withoutPayment: (p) =>
      `Doosre run mein, Asha ke payment ke bina, Ravi ka nateeja: ${p.answer}.`,
    withPayment: (p) => `Doosre run mein, Asha ke payment ke baad, Ravi ka nateeja: ${p.answer}.`,
    playOther: 'Doosra run dekhiye',
  },
  test: {
    start: 'Test',
    stop: 'Rokiye',
    searching: (p) => `${p.total} mein se ${p.done} runs pass`,
    shrinking: 'Ek run fail hua. Usko chhota kar rahe hain…',
    failedIn: (p) => `run ${p.runNumber}/${p.total}`,
    outdated: 'aapke badlav se pehle',
    crashed: 'Test nahi chal saka. Connection dekhiye, aur phir se koshish kijiye.',
    replay: 'Map par dekhiye',
    next: 'Agla challenge',
    share: 'Mere solution ka link',
  },
  events: {
    via: (p) => `${p.place} ke zariye`,
    read: 'balance ka read',
    pay: (p) => `${p.amount} ka payment`,
    write: (p) => `${p.amount} ka write`,
    refused: 'replica ne mana kiya',
    timedOut: 'time par jawab nahi',
    confirmed: 'confirm hua',
    declined: (p) => `${p.balance} par “paise kam hain”`,
    paid: (p) => `${p.before} se ${p.after}`,
    cut: 'Network kata',
    heal: 'Network juda',
    crash: (p) => `${p.place} crash hua`,
    restart: (p) => `${p.place} phir chalu hua`,
    block: (p) => `${p.place} ke messages kuch replicas tak pahunchna band`,
    unblock: (p) => `${p.place} ke messages phir pahunchne lage`,
  },
  help: {
    reference: 'Reference',
    hints: 'Hints',
    nextHint: 'Ek aur hint',
    solution: 'Ek solution dekhiye',
    useSolution: 'Editor mein daaliye',
    startOver: 'Shuru wale code par lautiye',
    staysSaved: 'Aapka pichhla code Mera kaam mein bacha rahega.',
    introduction: (p) =>
      `Har replica aapke functions chalata hai, aur uske paas wallet ki apni copy hai. Unke number: ${p.replicas}.`,
    owners: {
      handlers: 'Functions jo aapko likhne hain',
      node: 'Node: yahi replica',
      request: 'Client ki request',
      version: 'Version: kisi ek pal ka wallet',
      list: 'Disk par rakhi list',
    },
    rulesTitle: 'Dhyan rakhiye',
    rules: [
      'Replicas ke beech sirf messages jaate hain. Function ke bahar `let` likhna error hai; `node.state` lijiye.',
      'Messages aur state JSON hain: `Set`, `Map` ya functions nahi chalenge. Requests aur versions bhi JSON hain; unko poora bhejiye aur poora rakhiye.',
      'Function intezaar nahi kar sakta: `async`, `setTimeout` aur `Date` nahi hain. Message bhejiye ya timer lagaiye, aur return kijiye.',
      'Test har baar wahi runs chalata hai. Unmein pass hona proof nahi hai.',
    ],
  },
  members: {
    handlers: {
      onRequest:
        'Client ne is replica se poochha. Jawab abhi dijiye, ya baad mein kisi aur function se. Yeh zaroori hai.',
      onMessage: 'Replica number `from` se message aaya.',
      onTimer: '`name` naam ka timer baja.',
      onStart: 'Replica chalu hua, pehli baar ya crash ke baad.',
    },
    node: {
      get: 'Is replica ke paas rakha key ka version. Ek hamesha hota hai.',
      apply:
        'Request ke baad ka version deta hai, save kuch nahi karta. Read par, ya paise kam hon toh, wahi `version` lautata hai.',
      put: 'Version save karta hai, chahe pehle wala naya ho. Yeh crash mein bachta hai, aur map par dikhta hai.',
      reply:
        'Client ko `apply` ka nateeja bhejta hai. Yeh wahi replica kar sakta hai jisko request mili thi.',
      refuse:
        'Client ko batata hai ki request kabhi lagu nahi hogi. Agar ho sakti hai, toh chup rahiye. Dono hi jawab nahi gine jaate.',
      newer:
        'Sach, agar version `a` ka `time` `b` ke baad ka hai. Barabari par har replica ek hi faisla karta hai.',
      keys: 'Saari keys ka array. Har key ek wallet ka naam hai.',
      send: "Koi bhi JSON, jaise `{ type: 'hello' }`, ek replica ko bhejta hai, khud ko bhi. Woh kho sakta hai, der se ya aage-peeche pahunch sakta hai.",
      broadcast: 'Baaki sab replicas ko bhejta hai.',
      setTimer:
        '`ms` ke baad, ya `maxMs` tak kabhi bhi, ek baar `onTimer` chalata hai. Dobara lagane par shuru se ginta hai; crash mein mit jaata hai.',
      cancelTimer: 'Timer hata deta hai.',
      id: 'Is replica ka number.',
      others: 'Baaki replicas ke numbers ka array.',
      majority: 'Aadhe se zyada replicas ki ginti: 5 mein se 3.',
      now: 'Is replica ki clock, milliseconds mein.',
      state: 'Jo yaad rakhna ho, uske liye ek object. Crash mein khaali ho jaata hai.',
      disk: '`state` jaisa, par crash mein bachta hai.',
      list: 'Lambi list jo crash mein bachti hai, jaise Raft log.',
      random: '0 aur 1 ke beech ka number, har replay mein wahi.',
      log: 'Inspect mein is replica ki state ke paas print karta hai.',
    },
    request: {
      kind: "`'read'`, `'pay'`, `'add'` ya `'write'`.",
      key: 'Kis wallet ki request hai.',
      id: 'Har request ki alag pehchan.',
      replica: 'Jis replica ko mili, uska number.',
      client: 'Kisne bheji.',
      amount: 'Kitne rupaye dene ya jodne hain.',
      value: 'Write mein, naya balance.',
    },
    version: {
      key: 'Wallet ka naam.',
      value: 'Balance. Isko sirf `node.apply` se badaliye.',
      time: 'Pichhle version se ek zyada, ya `apply` ko diya `time`, jo bhi bada ho.',
    },
    list: {
      length: 'Entries ki ginti.',
      get: 'Ek entry; ginti 0 se.',
      slice: 'Kuch entries, array ki tarah.',
      push: 'Aakhir mein entries jodta hai.',
      truncate: 'Sirf pehli `length` entries rakhta hai.',
    },
  },
};
