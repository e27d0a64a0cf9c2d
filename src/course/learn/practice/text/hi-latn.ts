import { list, plural, rupees } from '../../../../ui/text/format.ts';
import type { PracticeMessages } from './en.ts';

const are = (count: number): string => plural(count, 'hai', 'hain');
const replicas = (count: number): string => plural(count, 'replica hai', 'replicas hain');

export const hiLatn: PracticeMessages = {
  page: {
    title: 'Practice',
    lead: 'Bataiye kya hoga, phir map par dekhiye.',
    start: 'Das sawaal shuru kijiye',
    reached: 'Sawaal unhi lessons se aayenge jahan tak aapki padhai pahunchi hai.',
    wholeCourse: 'Poore course se das sawaal',
    resume: 'Apna set jaari rakhiye',
    due: (p) =>
      p.count === 1
        ? 'Ek topic mein galti hui thi. Shuruaat usi se hogi.'
        : `${p.count} topics mein galti hui thi. Shuruaat unhi se hogi.`,
    linked: (p) => `Yeh set ${p.number} hai. Is link se sabko yahi das sawaal milenge.`,
    damaged: 'Is link mein set ka number theek nahi hai, isliye naye sawaal milenge.',
    failed: 'Yeh sawaal simulate nahi ho saka. Page reload karke dobara dekhiye.',
    forClass: 'Class ke liye',
    forClassMeans: 'Ek set mein poori class ke sawaal ek jaise hote hain.',
    send: 'Das sawaalon ka set bhejiye',
    tryIt: 'Yeh set khud solve kijiye',
    interview: 'Interview ke liye',
    interviewMeans: 'Ab yahi baatein apne shabdon mein kahiye.',
    toInterview: 'Interview ke sawaal',
  },
  sitting: {
    position: (p) => `Sawaal ${p.number} / ${p.total}`,
    again: (p) => `Doosra mauka ${p.number} / ${p.total}`,
    leave: 'Sawaalon se bahar jaiye',
    skip: 'Nateeja dikhaiye',
    replay: 'Phir se dekhiye',
    next: 'Aage',
    right: (p) => `Aapne sahi kaha: ${p.answer}`,
    youSaid: (p) => `Aapne kaha: ${p.answer}`,
    answer: (p) => `Sahi option: ${p.answer}`,
    see: (p) => `${p.setting} dekhiye`,
    lesson: (p) => `Chapter ${p.number} · ${p.title}`,
    yourRun: (p) => `Aapne ${p.answer} chuna. Nateeja map par dekhiye.`,
    otherRun: (p) => `Ab map par ${p.answer} ka result hai.`,
    further: (p) => `Iska lesson (chapter ${p.number}) abhi baaki hai. Guess kijiye.`,
  },
  end: {
    score: (p) => `${p.total} mein se ${plural(p.right, 'jawab sahi raha', 'jawab sahi rahe')}.`,
    set: (p) => `Set ${p.number}`,
    retries: (p) => {
      if (p.total === 1)
        return p.right === 1
          ? 'Doosri baar yeh sawaal sahi hua.'
          : 'Yeh sawaal doosri baar bhi galat hua.';
      return p.right === 0
        ? 'Doosre mauke mein koi jawab sahi nahi raha.'
        : `Doosre mauke mein ${p.total} mein se ${plural(p.right, 'jawab sahi raha', 'jawab sahi rahe')}.`;
    },
    perfect: 'Har set mein naye sawaal milte hain.',
    comesBack: (p) =>
      `Jahan galti hui, agla set wahin se shuru hoga. Usse pehle yeh ${p.count === 1 ? 'lesson' : 'lessons'} padh lijiye:`,
    more: 'Das aur sawaal',
    marks: { right: 'sahi', wrong: 'galat' },
    threeMore: 'Teen aur sawaal',
    revisit: 'Aage badhne se pehle yeh dobara dekh lijiye:',
  },
  modes: {
    cp: 'kabhi galat nahi',
    ap: 'jawab zaroor',
    letters: 'Read ko R replicas chahiye, payment ko R aur W dono.',
    tunable: (p) => `Tunable: N = 5, R = ${p.read}, W = ${p.write}`,
    mode: 'Mode aap chuniye',
    quorums: 'Tunable: R aur W aap chuniye',
  },
  tags: {
    crashed: 'band hai',
    stale: (p) => `purane ${rupees(p.amount)} dikhe`,
    paidLost: (p) => `${rupees(p.amount)} ka payment mita`,
    likesLost: (p) => `${p.amount} likes mit gaye`,
    refused: 'mana hua',
    declined: 'balance kam hai',
    paid: (p) => `${rupees(p.amount)} diye`,
    sees: (p) => `${rupees(p.amount)} dikhe`,
    likes: (p) => `+${plural(p.amount, 'like')}`,
    seats: 'seat mili',
    passes: 'messages guzarte hain',
    reach: (p) => `pahunch mein ${plural(p.size, 'replica')}`,
    before: (p) => `repair se pehle yahan ${p.value}`,
    overspent: (p) => `${rupees(p.initial)} mein se ${rupees(p.spent)} kharch`,
    soldTwice: 'ek seat do baar biki',
    initials: { asha: 'A', ravi: 'Ra' },
    pending: 'Pending',
  },
  options: {
    only: (p) => `Sirf ${p.who} ka`,
    both: 'Dono ka',
    neither: 'Kisi ka nahi',
  },
  requestOptions: {
    only: (p) => `Sirf ${p.who} ki`,
    both: 'Dono ki',
    neither: 'Kisi ki nahi',
  },
  sides: {
    apart: (p) =>
      `${p.first} ki side par ${replicas(p.firstSize)}, aur ${p.second} ki side par ${p.secondSize}.`,
    together: (p) =>
      `${p.first} aur ${p.second} ek hi side par hain, aur wahan ${replicas(p.firstSize)}.`,
  },
  majority: {
    story: 'Network cut hai. Asha aur Ravi ek hi wallet se ek-ek payment bhejenge.',
    prompt: 'Kiska payment hoga?',
    why: 'CP mein payment ko majority chahiye, yaani 5 mein se 3 replicas.',
  },
  quorum: {
    story: (p) =>
      `Network cut hai. ${p.reader} ko balance dekhna hai, aur ${p.payer} ko payment karna hai.`,
    prompt: 'Kiski request poori hogi?',
    read: (p) =>
      `Read ke liye ${plural(p.read, 'replica')} chahiye, ${p.size < p.read ? 'par' : 'aur'} ${p.reader} ke paas ${are(p.size)}.`,
    pay: (p) =>
      `Payment ko R aur W dono poore chahiye, yaani ${plural(p.need, 'replica')}, ${p.size < p.need ? 'par' : 'aur'} ${p.payer} ke paas ${are(p.size)}.`,
  },
  crash: {
    story: (p) =>
      `${list(p.down, 'aur')} band ${p.down.length === 1 ? 'hai' : 'hain'}${p.cutOff[0] ? `, aur ${p.cutOff[0]} ka replica baaki sab se cut gaya hai` : ''}.`,
    prompt: (p) => `Kya ${p.payer} ka payment hoga?`,
    yes: 'Haan, hoga',
    no: 'Nahi hoga',
    why: (p) =>
      `CP ko 5 mein se 3 ki majority chahiye. ${p.crashed === 1 ? 'Ek replica band ho' : `${p.crashed} replicas band hon`}, tab bhi 3 hi chahiye. ${p.payer} ki pahunch mein ${p.running} chalu replicas hain.`,
  },
  timeout: {
    pays: (p) => `${p.payer} ne ${rupees(p.amount)} bheje.`,
    prompt: 'Paison ka kya hoga?',
    debits: ['Nahi katenge', 'Ek baar katenge', 'Do baar katenge'],
    unknown: 'Phone yeh nahi jaan sakta: timeout ka matlab hai “pata nahi”.',
    early: {
      story: 'Payment leader tak pahunchne se pehle network kat gaya. Phone par Pending hai.',
      why: 'Payment leader tak pahuncha hi nahi.',
    },
    late: {
      story:
        'Payment leader ko mila, jiske paas majority hai. Phir network kata, aur phone par Pending hai.',
      why: 'Majority ne payment likh liya tha. Sirf jawab khoya.',
    },
    same: {
      story: 'Paise kate, par jawab cut mein kho gaya. Phone usi id se retry karega.',
      why: 'Leader ne id pehchaankar sirf jawab dohraya. Yahi idempotency hai.',
    },
    new: {
      story: 'Paise kate, par jawab cut mein kho gaya. Phone nayi id se retry karega.',
      why: 'Leader ke liye nayi id yaani naya payment. Retry usi id se ho, tabhi safe hai.',
    },
  },
  latency: {
    story: 'Koi cable nahi kati hai. Asha aur Ravi ek-ek payment bhejenge.',
    prompt: 'Kisko kam wait karna padega?',
    sooner: (p) => `${p.who} ko`,
    same: 'Lagbhag barabar',
    cp: (p) =>
      `CP mein har write pehle leader ke paas jaata hai, aur ${p.who} ka replica khud leader hai.`,
    ap: 'AP mein paas wala replica turant haan keh deta hai, aur baaki replicas ka wait nahi karta.',
    waits: (p) =>
      `${p.first} ko ${p.firstMs}\u00a0ms lage, aur ${p.second} ko ${p.secondMs}\u00a0ms. Yahan cables 25 guna dheemi hain.`,
    within: (p) => `Dono ko ${p.waitMs}\u00a0ms ke andar jawab mil gaya.`,
  },
  read: {
    story: (p) =>
      `Network cut ho gaya hai. Pehle ${p.payer} ke phone se ${rupees(p.amount)} bheje jayenge, phir ${p.reader} ko balance dekhna hai.`,
    prompt: (p) => `${p.reader} ko kya dikhega?`,
    error: 'Mana hoga',
    stale: (p) =>
      `${p.payer} ka payment doosri side nahi pahuncha. AP mein ${p.reader} ke replica ne phir bhi jawab diya, aur purane ${rupees(p.initial)} bataye. Yeh stale read hai.`,
    fresh: (p) =>
      `Dono ek hi side par hain. Isliye ${p.payer} ka confirm hua payment ${p.reader} ke replica tak pahunch chuka tha.`,
    unpaid: (p) =>
      `${p.payer} ki side par majority nahi hai, isliye CP ne payment se mana kar diya. Sahi balance ab bhi ${rupees(p.initial)} hi hai.`,
    refused: (p) =>
      `${p.reader} ki side par majority nahi hai, isliye wahan latest balance ka pata nahi chal sakta. CP andaaza lagane ke bajaye mana kar deta hai.`,
    hasMajority: (p) => `${p.reader} ki side par majority hai, isliye mana nahi hua.`,
    neverRefuses: 'AP mein network cut hone se mana nahi hota.',
  },
  overlap: {
    story: (p) =>
      `Koi bhi cable kat sakti hai. ${p.payer} ka payment confirm hone ke baad ${p.reader} ko balance dekhna hai.`,
    prompt: (p) => `Kya ${p.reader} ko purana balance dikh sakta hai?`,
    can: 'Haan, dikh sakta hai',
    cannot: 'Nahi, kabhi nahi',
    apart: (p) =>
      `Payment ${plural(p.write, 'replica')} tak pahuncha. ${p.reader} ne ${p.write === 4 ? 'paanchvein replica' : plural(p.read, 'doosre replica')} se balance padha, jahan payment pahuncha nahi tha. R + W = ${p.sum} hai, jo N = 5 se zyada nahi.`,
    shared: (p) =>
      `R + W = ${p.sum} hai, jo N = 5 se zyada hai. Isliye koi bhi R replicas lijiye, ek mein payment zaroor hoga. Yahan ${p.reader} ko R se kam replicas mile, toh mana hua.`,
  },
  race: {
    atOnce: (p) =>
      `Wallet mein ${rupees(p.initial)} hain. Asha aur Ravi ek hi pal mein ${rupees(p.amount)}-\u2060${rupees(p.amount)} ka payment bhejenge.`,
    inTurn: (p) =>
      `Wallet mein ${rupees(p.initial)} hain. Asha aur Ravi baari-baari se ${rupees(p.amount)}-\u2060${rupees(p.amount)} ka payment bhejenge.`,
    prompt: 'Kitne payments confirm honge?',
    one: 'Sirf ek',
    both: 'Dono',
    noLock: (p) =>
      `Dono ko balance ${rupees(p.initial)} dikha, isliye dono ne naya balance ${rupees(p.left)} likha. R + W > N isko nahi rokta, kyunki quorum koi lock nahi hai.`,
    ordered: (p) =>
      `CP mein leader dono payments ka order tay karta hai. Doosre ki baari aayi toh balance sirf ${rupees(p.left)} tha, isliye woh nahi hua.`,
    overlap: (p) =>
      `R + W > N hai, isliye doosre payment ke read ko pehla payment dikh gaya. Balance sirf ${rupees(p.left)} tha, toh doosra payment nahi hua.`,
  },
  repair: {
    story: (p) =>
      `Do payments honge: pehle ${p.first} ka ${rupees(p.firstAmount)}, phir ${p.second} ka ${rupees(p.secondAmount)}. Uske baad cables repair hongi.`,
    prompt: 'Kiska payment confirm hokar bhi mit jayega?',
    promptAfterRepair: 'Repair ke baad kiska payment mit jayega?',
    of: (p) => `${p.who} ka`,
    overwritten: (p) =>
      `Cut ne dono ko alag kar diya tha. Last write wins se ${p.second} ka baad wala balance, ${rupees(p.left)}, bacha. Usmein ${p.first} ka payment shaamil nahi tha.`,
    builtOn: (p) =>
      `Cut ne dono ko alag nahi kiya tha, isliye ${p.second} ko ${p.first} ke payment ke baad bache ${rupees(p.initial - p.firstAmount)} dikhe. Doosra payment usi mein se hua: ${p.initial - p.firstAmount} − ${p.secondAmount} = ${p.left}.`,
    refused: (p) =>
      `${p.payer} ki side par majority nahi thi, isliye CP ne woh payment nahi liya. Woh confirm hi nahi hua, toh kuch mita bhi nahi.`,
    noSum: 'Repair par dono sides ke changes jode nahi gaye.',
  },
  clock: {
    story: (p) =>
      `${p.who} ke replica ki ghadi ${p.minutes} minute aage hai. Do payments honge: pehle ${p.first} ka ${rupees(p.firstAmount)}, uske turant baad ${p.second} ka ${rupees(p.secondAmount)}.`,
    prompt: 'Repair par last write wins se balance kitna hoga?',
    earlierWins: (p) =>
      `Last write wins mein timestamp dekha jaata hai. ${p.first} ka payment pehle hua, par ghadi aage hone se wahi naya maana gaya. ${p.second} ka payment mit gaya.`,
    laterWins: (p) =>
      `Last write wins mein timestamp dekha jaata hai. ${p.second} ka payment baad mein hua aur uske replica ki ghadi bhi aage thi, isliye wahi bacha.`,
  },
  merge: {
    stored: {
      merge: 'Post ke likes CRDT counter mein rakhe hain.',
      'last-writer': 'Is post ke likes par last write wins laagu hai.',
    },
    story: (p) =>
      `Pehle ${p.first} ki side par ${p.firstLikes} likes aayenge, phir ${p.second} ki side par ${p.secondLikes}.`,
    prompt: 'Cables repair hone par kitne likes honge?',
    likes: (p) => `${p.count} likes`,
    added: (p) =>
      `CRDT counter har replica ke likes alag ginta hai, aur phir unko jod deta hai: ${p.initial} + ${p.firstLikes} + ${p.secondLikes} = ${p.count}. Koi like nahi khoya.`,
    overwritten: (p) =>
      `Last write wins se baad wali ginti bachi: ${p.initial} + ${p.secondLikes} = ${p.count}. Cut ke time ${p.first} ki side par aaye ${p.firstLikes} likes mit gaye.`,
  },
  survive: {
    story: (p) =>
      `${p.payer} ka payment hona hi chahiye. Uske baad ${p.reader} ko bhale hi mana ho, par purana balance nahi dikhna chahiye.`,
    prompt: 'R aur W kitne rakhein?',
    option: (p) => `R\u00a0=\u00a0${p.read}, W\u00a0=\u00a0${p.write}`,
    refused: (p) =>
      `Payment ko R aur W dono poore chahiye, yaani ${p.need} replicas. ${p.payer} ke paas ${are(p.size)}, toh payment nahi hua.`,
    stale: (p) =>
      `R = ${p.read} tha, toh ${p.reader} ki side ne akele hi purana balance bata diya. Payment wahan pahuncha nahi tha.`,
    safe: (p) =>
      `${p.payer} ki side par ${p.size} replicas hain, jo R aur W dono ke liye kaafi hain. ${p.reader} ki side par ${are(p.rest)}, yaani R se kam, isliye purana balance dikhane ki jagah mana hua.`,
    whyRight: (p) =>
      `Tab ${p.payer} ka payment ho jaata hai, aur ${p.reader} ko R replicas nahi milte, toh purana balance nahi dikhta.`,
  },
  product: {
    prompt: 'Iske liye kaun sa mode theek hai?',
    wallet: {
      story:
        'Aapko ek wallet banana hai. Network cut hone par bhi balance se zyada paisa kharch nahi hona chahiye.',
      cp: (p) =>
        `CP mein balance se zyada kharch nahi hua. Iski keemat: ${p.who} ki side par majority nahi hai, isliye uska payment nahi ho saka.`,
      ap: (p) =>
        `AP mein dono payments confirm hue. Iski keemat: ${rupees(p.initial)} ke wallet se ${rupees(p.spent)} kharch ho gaye.`,
      whyRight:
        'CP mein sirf majority wali side payment leti hai, isliye wahi paisa do baar kharch nahi hota.',
    },
    seats: {
      story:
        'Aapko train ke tickets bechne hain, aur ek hi seat bachi hai. Network cut hone par bhi woh do baar nahi bikni chahiye.',
      cp: (p) =>
        `CP mein seat ek hi baar biki. Iski keemat: ${p.who} ki side par majority nahi hai, isliye repair tak wahan booking band rahegi.`,
      ap: () =>
        'AP mein dono ko jawab mila. Iski keemat: dono sides par seat khaali dikhi, aur ek hi seat do baar bik gayi.',
      whyRight:
        'CP mein sirf majority wali side booking leti hai, isliye seat ek hi baar bikti hai.',
    },
    feed: {
      story:
        'Aapki social feed ke likes CRDT counter mein rakhe hain. Har like accept hona chahiye, bhale hi ginti kuch der purani dikhe.',
      cp: (p) =>
        `CP mein like ko bhi majority chahiye. ${p.who} ki side par majority nahi hai, toh like accept nahi hua.`,
      ap: () =>
        'AP mein dono likes accept hue. Yeh CRDT counter mein hain, isliye repair par jud jayenge. Iski keemat: tab tak dono sides par count kam dikhega.',
      whyRight:
        'AP mein dono sides likes leti hain, aur repair par CRDT counter unko jod deta hai.',
    },
    metro: {
      story:
        'Asha aur Ravi ka metro kiraya ek hi wallet se jaata hai. Gate har baar khulna chahiye, bhale hi kabhi-kabhaar kiraya na kate.',
      cp: (p) =>
        `CP mein kiraye ka nuksaan nahi hua. Iski keemat: ${p.who} ki side par majority nahi hai, isliye wahan gate nahi khula.`,
      ap: (p) =>
        `AP mein dono gates khule. Iski keemat: kul kiraya ${rupees(p.spent)} tha, par repair ke baad wallet se sirf ${rupees(p.initial - p.left)} kate.`,
      whyRight: 'AP bina majority ke bhi jawab deta hai, isliye dono gates khulte hain.',
    },
  },
};
