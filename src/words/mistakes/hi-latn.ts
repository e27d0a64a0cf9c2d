/** Hinglish: protocols broken on purpose. */
import { count, rupees } from '../format.ts';
import type { MistakeMessages } from './en.ts';

export const hiLatn: MistakeMessages = {
  title: 'Jaan-boojhkar kharab',
  lead: 'Yeh galtiyan achhi-achhi teams se hui hain. Ek on kijiye: wahi run us galti ke saath phir chalega.',
  striped:
    'Jab tak galti theek na ho, page ka frame dhaaridaar rehta hai; link mein bhi galti saath jaati hai.',
  protocol: (p) => `${p.name}, jo ${p.rules} ke peeche hai`,
  sound: 'Koi galti nahi',
  soundMeans: 'Jaisa banane walon ne likha tha.',
  otherRule: (p) => `Yahan se ek chuniye, toh rule bhi “${p.rule}” ho jayega.`,
  frame: 'Jo galtiyan on hain',
  on: (p) => `Jaan-boojhkar kharab: ${p.bugs.join(' · ')}`,
  putRight: 'Theek kijiye',
  isRight: 'Protocol phir se sahi hai.',
  hunt: {
    show: 'Karke dikhaiye',
    means:
      'Isko dikhane ke liye khaas gadbadi chahiye: yahin random runs chalte hain, jab tak vaada na toote.',
    tried: (p) =>
      p.n === 0
        ? 'Random runs chal rahe hain …'
        : `${count(p.n)} baar chalaya, abhi tak vaada nahi toota …`,
    broken: (p) => `Random run ${count(p.n)} mein vaada toota. Faaltu gadbadiyan hat rahi hain …`,
    stop: 'Rokiye',
    failed: {
      none: 'Itni baar chalaya, aur vaada ek baar bhi nahi toota. Ek baar phir koshish kijiye.',
      broke: 'Yahan aur runs nahi chal sakte. Page reload karke phir koshish kijiye.',
    },
    coming: (p) => `Random run ${count(p.n)} mein yeh vaada toota: “${p.what}”. Bas abhi dikhega.`,
    now: (p) => `Abhi-abhi toota: “${p.what}”.`,
    evidence: {
      secondLeader: (p) =>
        `${p.place} term ${p.n} ka leader ban gaya, jabki ek aur copy uski leader ban chuki thi.`,
      lacksCommitted: (p) =>
        `${p.place} leader hai, aur logs ki entry ${p.n} uske paas waisi nahi jaisi confirm hui thi.`,
      takenTwice: (p) =>
        `${p.place} par “${p.key}” mein ${rupees(p.shown)} hain; har payment ek hi baar hota toh ${rupees(p.had)} hote.`,
    },
  },
  promises: {
    'election-safety': 'ek term mein zyada se zyada ek leader',
    'leader-append-only': 'leader apne logs mein likha hua kabhi nahi badalta',
    'log-matching': 'jin logs mein ek entry same hai, woh usse pehle bhi same hain',
    'leader-completeness': 'leader ke paas usse pehle commit hui har entry hoti hai',
    'state-machine-safety': 'ek index par do copies alag entry nahi lagati',
    linearizable: 'har jawab saare operations ke ek hi order mein baithta hai',
    'exactly-once': 'retry kiya hua payment ek hi baar hota hai',
    'elects-and-commits': 'sab theek hone ke baad sabko time par jawab milta hai',
    'no-rupee-made-or-gone':
      'paisa ya toh pahunchta hai ya laut aata hai, na banta hai na gayab hota hai',
    'no-payment-left-open': 'sab theek hone ke baad har payment ka faisla ho jaata hai',
    'paid-once-or-not-at-all':
      'har payment ek baar katta aur ek baar jama hota hai, ya bilkul nahi, jaisa phone batata hai',
    'no-pending-left': 'sab theek hone aur poochne ke baad kisi phone par Pending nahi rehta',
    'members-change':
      'sab theek hone ke baad wahi copies tay karti hain jinko aakhir mein chuna gaya',
    'quorum-reads-are-fresh':
      'R + W > N ho aur ghadiyan milti hon, toh confirm hue change se purana kisi ko nahi dikhta',
    'reads-never-go-back':
      'majority se poochne aur jawab se pehle repair karne par, ek baar dikhe change se purana phir kisi ko nahi dikhta',
    'changes-replace-what-they-saw':
      'jis version ki jagah confirm hua change le chuka hai, usko phir koi nahi padhta',
    'refused-had-no-effect': 'jisko mana kar diya gaya, uska asar kabhi nahi dikhta',
    'changes-happen-once': 'dobara maanga gaya change ek hi baar hota hai',
    'own-writes-stay':
      'jo ek hi copy se poochta hai, usko apne writes dikhte hain, aur balance peeche nahi jaata',
    'no-older-than-told':
      'jahan copies batati hain ki jawab kitna purana hai, wahan koi jawab usse zyada purana nahi hota',
    'same-knowledge-same-answer':
      'jin copies ne ek hi changes sune hain, woh ek jaisa dikhati hain',
    'nothing-lost':
      'sab theek hone ke baad, merge hone wale data ka koi confirm hua change kisi copy mein kam nahi hota',
    'copies-agree': 'sab theek hone ke baad copies same ho jaati hain',
    'hints-drain': 'sab theek hone ke baad offline copy ke liye rakhi koi parchi nahi bachti',
    'answers-again': 'sab theek hone ke baad sabko time par jawab milta hai',
  },
  list: {
    // Raft.
    'commit-old-term-by-counting': {
      name: 'Pakka, par jaldi mein',
      text: 'Naya leader purane leader ki entry ki copies gin kar usko pakka maan leta hai; agla leader usko phir bhi mita sakta hai, aur confirm hua payment gayab.',
    },
    'vote-not-persisted': {
      name: 'Bhoola hua vote',
      text: 'Copy apna vote likhkar nahi rakhti; crash ke baad phir vote de deti hai, aur ek hi time par do leaders ban jaate hain.',
    },
    'log-not-persisted-before-reply': {
      name: 'Haan bola, save nahi kiya',
      text: 'Entry disk par pahunchne se pehle hi copy haan keh deti hai; usi time crash ho toh confirm hua payment bhula diya jaata hai.',
    },
    'leader-counts-before-sync': {
      name: 'Leader ne khud ko jaldi gin liya',
      text: 'Leader apni copy bhi gin leta hai, jabki entry abhi uski disk par likhi ja rahi hai; usi time crash ho toh confirm hua payment bahut kam copies ke paas bachta hai, aur bhula diya jaata hai.',
    },
    'read-without-read-index': {
      name: 'Main hi toh leader hoon',
      text: 'Leader yeh pooche bina jawab deta hai ki woh ab bhi leader hai ya nahi; baakiyon se kat jaye toh purana balance batata rehta hai.',
    },
    'read-index-before-noop': {
      name: 'Naya leader, purana jawab',
      text: 'Naya leader yeh jaane bina jawab de deta hai ki pichhla kahan tak pahuncha tha, aur purana balance bata deta hai.',
    },
    'no-dedupe': {
      name: 'Paisa do baar kata',
      text: 'Jawab kho gaya toh payment dobara bheja jaata hai; system usko pehchaanta nahi, aur paisa do baar kat jaata hai.',
    },
    'truncate-always': {
      name: 'Der se aaya, sab mita gaya',
      text: 'Leader ka har message logs ka baaki hissa kaat deta hai; der se aaya message woh bhi mita deta hai jo pakka ho chuka tha.',
    },
    'majority-of-reachable': {
      name: 'Jo mil gaye, unhi ki majority',
      text: 'Leader sabki nahi, sirf pahunch wali copies ki majority ginta hai; kat jaane par bhi haan kehta rehta hai, un payments par jo kisi aur ko yaad nahi rahenge.',
    },
    'snapshot-without-sessions': {
      name: 'Snapshot jo bhool gaya',
      text: 'Copy lambe logs ki jagah snapshot rakh leti hai, par usmein yeh nahi hota ki kin payments ka jawab diya ja chuka hai; dobara bheja gaya payment dobara ho jaata hai.',
    },
    'lease-with-drifting-clock': {
      name: 'Jhoothi ghadi',
      text: 'Leader doosron se poochne ke bajaye apni ghadi par bharosa karta hai; ghadi dheemi hai, leader koi aur ban chuka hai, aur yeh ab bhi purana balance batata hai.',
    },
    'membership-before-own-term-commit': {
      name: 'Team bahut jaldi badli',
      text: 'Naya leader nahi jaanta ki pichhle ne kya shuru kiya tha, aur badal deta hai ki kaun tay kare; phir do groups alag-alag tay kar sakte hain, aur confirm hua payment gayab ho jaata hai.',
    },
    'direct-switch': {
      name: 'Teen se paanch, ek jhatke mein',
      text: 'Teen ki jagah ekdum paanch copies tay karne lagti hain; ek pal dono groups ke paas apni-apni majority hoti hai, aur confirm hua payment gayab ho jaata hai.',
    },
    // Payments between banks.
    'gives-back-on-silence': {
      name: 'Jaldbaazi ka refund',
      text: 'Doosra bank chup hai, toh paisa turant laut aata hai; par sirf uska jawab raaste mein kho gaya tha, aur ab paisa dono ke paas hai.',
    },
    'forgets-ids': {
      name: 'Bank jo number yaad nahi rakhta',
      text: 'Bank ko yaad nahi ki yeh payment ho chuka hai; dobara poochne par woh paisa phir kaat leta hai.',
    },
    'forgets-undos': {
      name: 'Aane se pehle hi cancel',
      text: 'Cancel ka message payment se aage nikal jaata hai, kuch nahi milta, aur bhula diya jaata hai; phir payment pahunchta hai aur paisa kat jaata hai.',
    },
    'successor-asks-nobody': {
      name: 'Handover mein sab bhool gaye',
      text: 'Purane leader ke adhoore payments ke baare mein naya leader banks se kuch nahi poochta; woh hamesha Pending rehte hain.',
    },
    // Dynamo.
    'hints-count-towards-quorum': {
      name: 'Parchi ko copy gin liya',
      text: 'Offline copy ke liye rakhi parchi aise gini jaati hai jaise payment us copy tak pahunch gaya; usse poochne wale ko purana balance milta hai.',
    },
    'ack-before-apply': {
      name: 'Haan bola, likha nahi',
      text: 'Payment disk par pahunchne se pehle hi copy haan keh deti hai; usi time crash ho toh woh payment ke bina lautti hai aur purana balance batati hai.',
    },
    'hint-dropped-before-ack': {
      name: 'Parchi phenk di',
      text: 'Offline copy ki parchi bhejte hi phenk di jaati hai; raaste mein kho jaye toh us copy ko payment ka kabhi pata nahi chalta.',
    },
    'lww-keeps-older': {
      name: 'Purana jeet jaata hai',
      text: 'Do versions mein se copy purana wala rakh leti hai; payment confirm hota hai, aur agle check ko uska pata hi nahi.',
    },
    'quorum-of-reachable': {
      name: 'Jo mil gaye, utne kaafi',
      text: 'Kitnon ki haan chahiye, yeh saari copies se nahi, pahunch wali copies se gina jaata hai; network kate toh dono taraf haan, aur ek ko doosre ka pata nahi.',
    },
    'read-repair-writes-new-stamp': {
      name: 'Purana balance, nayi date',
      text: 'Copy ko repair karte time version par nayi date daal di jaati hai; purana balance baad ke payment se bhi naya dikhta hai, aur jeet jaata hai.',
    },
    'repair-writes-older': {
      name: 'Ulta repair',
      text: 'Do copies alag hon toh repair purani ko sahi maankar nayi ke upar likh deta hai; confirm hua payment mit jaata hai.',
    },
    'stamp-of-send-time': {
      name: 'Date pehle ki',
      text: 'Payment par likhe jaane ki nahi, maange jaane ke time ki date padti hai; woh usi balance se purana dikh sakta hai jismein se kata tha, aur usse haar jaata hai.',
    },
    'tombstone-dropped': {
      name: 'Hataya, phir laut aaya',
      text: 'Jo hataya gaya uski date nahi rakhi jaati; jis copy ko hatane ka pata nahi chala, woh purana balance wapas le aati hai.',
    },
    'merkle-skips-range': {
      name: 'Jinka hisaab koi nahi milata',
      text: 'Copies hisaab milate time kuch wallets har baar chhod deti hain; unmein jo chhoot gaya, woh chhoota hi rehta hai.',
    },
    'retry-without-dedupe': {
      name: 'Do baar kaha, do baar hua',
      text: 'Jawab na aaye toh payment dobara bheja jaata hai, aur dobara ho bhi jaata hai, jabki pehla pahunch chuka tha.',
    },
    'hint-for-wrong-copy': {
      name: 'Parchi galat pate par',
      text: 'Offline copy ke liye rakhi parchi kisi aur copy ko de di jaati hai; jo offline thi, usko payment ka kabhi pata nahi chalta.',
    },
    'coordinator-counts-twice': {
      name: 'Ek ki haan, gini do baar',
      text: 'Jo copy payment khud likhti hai, woh khud ko do baar gin leti hai; baaki copies tak pahunchne se pehle hi payment confirm ho jaata hai.',
    },
    'first-answer-wins': {
      name: 'Jo pehle bola, wahi sahi',
      text: 'Check kai copies se poochta hai, par sabse naya nahi, sabse pehla jawab bata deta hai; confirm hua payment usmein hota hi nahi.',
    },
    'time-out-called-refusal': {
      name: 'Na kaha, phir bhi ho gaya',
      text: 'Time par kam copies jawab dein toh phone ko bataya jaata hai ki payment nahi hua; kuch copies ke paas woh hota hai, aur baad mein dikh jaata hai.',
    },
    'repair-not-awaited': {
      name: 'Jawab pehle, repair baad mein',
      text: 'Copies ka hisaab alag nikalta hai, aur naya balance baaki copies tak pahunchne se pehle hi bata diya jaata hai; agli baar sirf unhi se poocha jaye, toh phir purana balance dikhta hai.',
    },
    'debts-not-counted': {
      name: 'Message aaya, matlab sab pata hai',
      text: 'Baaki copies ke message aate rahein toh copy apna hisaab naya maan leti hai, chahe unka koi badlaav abhi pahuncha hi na ho; jawab jitna purana batata hai, usse zyada purana nikalta hai.',
    },
    'adds-when-merging': {
      name: 'Total mein total joda',
      text: 'Do copies apni ginti jodkar milati hain; jo dono ne suna tha woh do baar gina jaata hai, aur likes bina kisi ke dabaye badhte hain.',
    },
    'tags-by-clock': {
      name: 'Ek hi tag do baar',
      text: 'List par rakhi cheez ka tag us second ka time hota hai; ek hi second ki do cheezon ka tag ek hota hai, aur pehli ko jaanne wali copy doosri ko hataya hua samajhti hai.',
    },
    'replays-positions': {
      name: 'Daswan letter',
      text: 'Letter wahi rakha jaata hai jahan doosre sheher ke text mein uska number tha; shabd toot jaate hain, aur har copy ka page alag ho jaata hai.',
    },
  },
};
