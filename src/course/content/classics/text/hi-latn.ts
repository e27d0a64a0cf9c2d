import type { en } from './en.ts';

const RAFT =
  'Source: Ongaro aur Ousterhout, “In Search of an Understandable Consensus Algorithm” (2014)';

export const hiLatn: typeof en = {
  proof: {
    title: 'CAP ka proof',
    aim: 'Do runs, jinmein ek replica fark nahi kar sakta',
    credit: 'Source: Gilbert aur Lynch, “Brewer’s Conjecture …” (2002), theorem 1',
    cut: 'Replica G1 aur G2, dono ke paas 0 hai. Network partition mein unke beech ka har message kho jaata hai. Do runs ki tulna kijiye.',
    write:
      'Sirf pehle run mein ek client 1 likhta hai. Available rehne ke liye G1 ko usko confirm karna padega, chahe G2 ko pata na chale.',
    read: 'G2 ko dono runs mein wahi read milta hai, aur kuch nahi, isliye jawab bhi wahi hai. Pehle run mein 0 stale hai; doosre mein wahi 0 sahi hai.',
    theorem:
      'Kata replica nahi jaanta ki kahin aur write hua ya nahi: andaaza lagaye, ya chup rahe. Partition mein koi algorithm linearizability aur availability, dono ki guarantee nahi de sakta.',
  },
  'match-result': {
    title: 'Match ka result',
    aim: 'Alice ko score mil gaya, baad mein poochne wale Bob ko nahi',
    credit:
      'Source: Kleppmann, “Please stop calling databases CP or AP” (2015). Fark: yahan leader ek follower ke jawab ke baad hi confirm karta hai',
    whistle:
      'Final 1–0 par khatam hua, aur referee ne yeh leader par likha. Baaki replicas, yaani followers, usse copy karte hain. Ek peeche hai.',
    alice:
      'Alice page reload karti hai, aur uske follower ke paas result hai. Maan lijiye woh Bob ko bolkar bata deti hai: yeh system ke bahar hua, isliye iska arrow nahi hai.',
    bob: 'Uske baad Bob reload karta hai. Uske follower par match ab bhi 0–0 par chal raha hai. Baad wale read ko purani value mili: yeh linearizable nahi hai.',
    tooLate:
      'Ab is follower ko bhi score mil gaya, yaani replicas eventually consistent hain. Koi cable nahi kati: peeche chal rahe follower se padhna hi kaafi tha.',
    afterwards:
      'Peeche chal rahe follower ke reads bina partition bhi linearizable nahi hote: ek client ko nayi value dikhne ke baad doosre ko purani mil sakti hai.',
  },
  'strict-quorum': {
    title: 'Quorum ke baad bhi purani value',
    aim: 'Strict quorum jo linearizable nahi hai, aur write-back',
    credit:
      'Source: Kleppmann, “Designing Data-Intensive Applications” (2017), figure 9-6. Write-back: Attiya, Bar-Noy aur Dolev (1995)',
    write:
      'N = 3, W = 3, R = 2: quorums overlap karte hain. Purani value 0 hai, nayi 1. Nayi abhi pehle replica tak hi pahunchi; baaki do messages slow hain.',
    alice:
      'Write abhi raaste mein hai. Alice pehle do replicas se poochti hai: ek ke paas nayi value hai, ek ke paas purani. Woh nayi leti hai.',
    bob: 'Bob ke dono replicas ke paas purani value hai. Alice ko nayi milne ke baad Bob ko purani mili: yeh linearizable nahi hai.',
    writeBack:
      'Ab Alice ka read pehle doosre replica mein bhi nayi value likhta hai, phir jawab deta hai. Isko write-back, ya blocking read repair, kehte hain.',
    bobAgain:
      'Nayi value ab do replicas par thi, isliye Bob ko bhi mili: yeh linearizable hai. Keemat: har read ko ek aur round trip laga.',
    afterwards:
      'Sirf R + W > N se linearizability nahi milti. Jawab se pehle read ko apni value itne replicas tak pahunchani hoti hai ki koi agla read usse na chooke.',
  },
  election: {
    title: 'Raft ka election',
    aim: 'Timeout, candidate, aur majority ka aakhri vote',
    credit: `${RAFT}, section 5.2`,
    heartbeats:
      'BKC term 1 ka leader hai. Term yaani ek election se agle tak ka daur. Uski har heartbeat followers ka election timer reset karti hai.',
    crash:
      'BKC crash ho jaata hai. Heartbeats ruk jaati hain, aur chaaron timers ghatne lagte hain.',
    candidate:
      'Jis follower ka timer pehle khatam hota hai, woh candidate banta hai. Woh term 2 shuru karke khud ko vote deta hai, aur baakiyon se vote maangta hai.',
    majority:
      'Ek term mein har replica ka ek vote hota hai. Paanch mein se teesra vote aa gaya: yeh majority hai, aur candidate ab leader hai.',
    afterwards:
      'Raft mein leader ko majority ke vote chahiye, aur har replica ek term mein ek hi vote deta hai. Isliye ek term mein do leaders nahi ban sakte.',
  },
  'split-vote': {
    title: 'Split vote',
    aim: 'Do candidates, aur majority kisi ke paas nahi',
    credit: `${RAFT}, section 5.2`,
    two: 'BKC band hai. Andheri aur Worli ke timers ek saath khatam hote hain, aur dono candidate bankar vote maangte hain. Har election se naya term shuru hota hai; yeh term 1 hai.',
    split:
      'Vashi aur Nariman Point usko vote dete hain jo pehle maangta hai. Dono ko do-do vote mile, par teen chahiye: term 1 ka koi leader nahi bana.',
    again:
      'Timeouts random hote hain, isliye dobara tie kam hi hota hai. Ek replica ka timer kaafi pehle khatam hota hai, aur woh term 2 jeet leta hai.',
    afterwards:
      'Raft mein vote bantne se sirf der hoti hai, data nahi bigadta: naye term mein phir election hota hai. Random timeouts se aisa shayad hi baar-baar hota hai.',
  },
  'two-leaders': {
    title: 'Do leaders',
    aim: 'Write dono lete hain, commit ek hi kar sakta hai',
    credit: `${RAFT}, extended version, section 5.1, 5.3 aur 8. Paper ki tarah yahan bhi leader khud nahi hatta`,
    cut: 'Worli term 1 ka leader hai; har election se naya term shuru hota hai. Partition ke baad uske paas ek hi follower hai, aur koi usko hatne ko nahi kehta.',
    oneLeader: 'Leader chhoti side mein reh gaya',
    elected:
      'Baaki teen ko Worli ke messages nahi milte, toh woh term 2 ke liye BKC ko chunte hain. Worli ko iski khabar nahi. Ab do leaders hain.',
    twoAtOnce: 'Dono sides ka apna-apna leader hai',
    writes:
      'Dono leaders ek-ek payment likhte hain. Ravi ka payment teen replicas tak pahuncha, toh commit yaani pakka ho gaya. Asha ka do tak hi pahuncha, isliye woh intezaar mein hai.',
    oneCommits: 'Leaders do, par commit ek hi kar sakta hai',
    replaced:
      'Repair ke baad Worli bada term dekhkar hat jaata hai, aur BKC ka data leta hai. Asha ka payment hata diya jaata hai. Woh kabhi confirm nahi hua tha, isliye koi vaada nahi toota.',
    repaired: 'Repair ke baad bada term jeetta hai',
    afterwards:
      'Is protocol, Raft, mein alag terms ke do leaders ho sakte hain. Purana kuch naya commit nahi karta, aur bada term dekhkar hat jaata hai.',
  },
  'figure-8': {
    title: 'Raft ka figure 8',
    aim: 'Majority tak pahunchi entry bhi overwrite ho jaati hai',
    credit: `${RAFT}, figure 8. Yahan har entry naye leader ka no-op hai`,
    a: '(a) Har election se naya term shuru hota hai; term 2 ka leader S1 hai. Woh apne Raft log mein doosri jagah (index 2) par entry likhta hai, jo sirf S2 tak pahunchti hai.',
    b: '(b) S1 crash hota hai. S5 ko S3 aur S4 vote dete hain; woh term 3 jeetkar index 2 par doosri entry likhta hai.',
    c: '(c) S5 crash hota hai. S1 lautkar term 4 jeetta hai, aur apni purani entry S3 ko bhejta hai. Entry majority par hai, phir bhi committed nahi hai.',
    d: '(d) S1 crash hota hai. S5 term 5 jeetta hai: uski aakhri entry ka term voters se naya hai. Woh S2, S3 aur laute hue S1 par index 2 overwrite karta hai; S1 ka index 3 bhi mit jaata hai.',
    rule: 'Isliye leader replicas ginkar sirf apne term ki entries commit karta hai. Agar term 4 ki entry majority tak pahunchti, toh S5 jeet nahi paata.',
    afterwards:
      'Raft mein majority tak pahunchi har entry committed nahi hoti. Leader purane terms ki entries tabhi commit karta hai, jab uske apne term ki entry majority tak pahunche.',
  },
};

const judgedRead = (old: string, newest: string) => ({
  ask: 'Bob ko kya milega, aur linearizability bachegi ya tootegi?',
  fresh: `${newest}; bachegi`,
  allowed: `${old}; bachegi`,
  violation: `${old}; tootegi`,
});

const BOB_READS = {
  ask: 'Bob ko kya dikhega?',
  zero: 'Purana 0',
  one: 'Naya 1',
  nothing: 'Koi jawab nahi',
};

export const guidedSceneText = {
  'match-result-guided': {
    ...hiLatn['match-result'],
    ...judgedRead('0–0', '1–0'),
    bobBefore:
      'Bob ne Alice se score sun liya. Ab woh reload karta hai, aur uska read replica 3 par jaata hai.',
    tooLateBefore: 'Referee score dobara nahi likhega.',
    askLater: 'Thodi der baad replica 3 par kya hoga?',
    staysOld: 'Wahi purana score',
    catchesUp: 'Naya score',
  },
  'election-guided': {
    ...hiLatn.election,
    majorityBefore: 'BKC band hai, isliye uska vote nahi aayega.',
    ask: 'Kya candidate leader ban payega?',
    needsAll: 'Nahi, sabke vote chahiye',
    needsMost: 'Haan, BKC ke bina bhi',
  },
  'two-leaders-guided': {
    ...hiLatn['two-leaders'],
    writesBefore: 'Asha purane leader Worli se payment karegi, aur Ravi naye leader BKC se.',
    ask: 'Kiska payment confirm hoga?',
    both: 'Dono ka',
    neither: 'Kisi ka nahi',
    ravi: 'Sirf Ravi ka',
  },
  'strict-quorum-guided': {
    ...hiLatn['strict-quorum'],
    ...judgedRead('Purani', 'Nayi'),
    bobBefore: 'Alice nayi value padh chuki hai. Uske baad Bob replica 2 aur 3 se poochta hai.',
    bobAgainBefore: 'Bob phir replica 2 aur 3 se poochta hai, is baar Alice ke write-back ke baad.',
  },
  'proof-guided': {
    ...hiLatn.proof,
    ...BOB_READS,
    readBefore: 'Write wale run mein ab Bob G2 se poochta hai. Mode AP hai.',
  },
};
