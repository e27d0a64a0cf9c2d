export const text = {
  name: 'Teen shehron mein Cassandra',
  about:
    'Nau replicas, das consistency levels: jawab kisko milta hai, kitni jaldi, aur balance kaun sa level bachata hai.',
  summary:
    'Nau replicas hain, har shehar mein teen. Consistency level tay karta hai ki kitne replicas ka jawab chahiye; map dikhata hai ki iski keemat kya hai, aur jawab kab nahi milta. Yeh Apache Cassandra se prerit ek saral model hai, usse juda nahi.',
  why: 'Paison ke liye aksar QUORUM ki salah di jaati hai. Dekhiye ki woh kaafi hai ya nahi.',
  'try.quorum': 'QUORUM: do payments, ek balance',
  'try.quorum.see':
    'Kuch nahi kata hai. ₹600 mein se Meera ₹400 aur Kabir ₹300 ek saath dete hain.',
  'try.quorum.1':
    'Meera ₹400 de rahi hai, Kabir ₹300. Dono pehle 9 mein se 5 replicas padhte hain: ₹600.',
  'try.quorum.2': 'Dono ne kisi ke likhne se pehle padha, isliye dono ka payment ho gaya.',
  'try.serial': 'SERIAL: wahi do payments, Paxos se',
  'try.serial.see': 'Wahi do payments, ab conditional write ke roop mein.',
  'try.serial.1':
    'Prepare: har coordinator replicas se apne ballot, yaani baari ke number, ke liye promise maangta hai.',
  'try.serial.2':
    'Reject: replicas bade ballot ko promise de chuke hain. Haarne wala kuch random time tak rukta hai.',
  'try.serial.3':
    'Haarne wala bade ballot se phir koshish karta hai, aur balance naye sire se padhta hai.',
  'try.local-serial': 'Do shehron se LOCAL_SERIAL',
  'try.local-serial.see': 'Wahi do payments. Ab har shehar apna alag Paxos chalata hai.',
  'try.local-serial.1':
    'Har shehar ne doosre se poochhe bina apna payment maan liya. Last write wins ek hi ko rakhega.',
  'try.levels': 'Delhi ko kaatiye, phir level ghataiye',
  'try.levels.see':
    'Delhi 9 mein se 3 replicas ke saath kat gayi hai. Meera aur Kabir har level par payment karte hain.',
  'try.levels.all': 'ALL ko saare 9 replicas chahiye. Dono ko mana ho gaya.',
  'try.levels.quorum':
    'Wahi run QUORUM (9 mein se 5) par: Mumbai ko 6 milte hain, payment hota hai. Delhi ke paas 3 hain, woh mana karti hai.',
  'try.levels.local-quorum':
    'Wahi run LOCAL_QUORUM (shehar ke 3 mein se 2) par: dono ke payments hote hain, aur balance alag ho jaate hain.',
  'end.quorum':
    'Quorum koi lock nahi hai. ₹600 mein se {paid} diye gaye, phir bhi {balance} bache hain, aur koi cable nahi kati.',
  'end.serial':
    'Ek ne {paid} diye; doosre ko {balance} mile, isliye uska payment decline hua. Meera ko {meera-latency} lage, Kabir ko {kabir-latency}.',
  'end.local-serial':
    'LOCAL_SERIAL sirf ek shehar ke andar lock hai. ₹600 mein se {paid} diye gaye, aur {never-debited} kabhi kate hi nahi.',
  'end.levels':
    'Level ghatane se zyada logon ko jawab milta hai. Keemat: {paid} diye gaye, par sabse naye balance mein {never-debited} kate hi nahi.',
  'end.no-lock':
    'Yeh level koi lock nahi hai: bina kisi partition ke {double-spends} baar double spend hua.',
  'end.double-spends':
    '{double-spends} baar do payments ek hi balance se shuru hue. {never-debited} kabhi kate hi nahi.',
  'end.safe':
    'Ab tak koi do payments ek hi balance se shuru nahi hue. Mana ya timeout hui requests: {unanswered}.',
  'said.1': '“Paison ke liye QUORUM par padho aur QUORUM par likho.”',
  'measured.1':
    'Dono users kisi ke likhne se pehle padh sakte hain. Is run mein QUORUM par double spends: {quorum-double-spends}; SERIAL par: {serial-double-spends}.',
  'said.2': '“LOCAL_SERIAL wahi lock hai, bas zyada tez.”',
  'measured.2':
    'Tabhi, jab key ek hi shehar istemaal kare. Is run mein LOCAL_SERIAL par double spends: {local-serial-double-spends}.',
  'said.3': '“Teen data centres hon toh Cassandra hamesha available rehta hai.”',
  'measured.3':
    'Yeh level par nirbhar hai. Is run mein mana ya timeout hui requests: {unanswered}.',

  choices: 'Consistency level',
  'choice.one': 'ONE',
  'choice.one.gloss': '9 mein se koi bhi 1 replica',
  'choice.local-one': 'LOCAL_ONE',
  'choice.local-one.gloss': 'Is shehar ke 3 mein se 1 replica',
  'choice.two': 'TWO',
  'choice.two.gloss': '9 mein se koi bhi 2 replicas',
  'choice.local-quorum': 'LOCAL_QUORUM',
  'choice.local-quorum.gloss': 'Is shehar ke 3 mein se 2 replicas',
  'choice.local-serial': 'LOCAL_SERIAL',
  'choice.local-serial.gloss': 'Is shehar ke 3 mein se 2 replicas ka Paxos',
  'choice.three': 'THREE',
  'choice.three.gloss': '9 mein se koi bhi 3 replicas',
  'choice.quorum': 'QUORUM',
  'choice.quorum.gloss': '9 mein se koi bhi 5 replicas',
  'choice.serial': 'SERIAL',
  'choice.serial.gloss': '9 mein se 5 replicas ka Paxos',
  'choice.each-quorum': 'EACH_QUORUM',
  'choice.each-quorum.gloss': 'Har shehar ke 3 mein se 2 replicas',
  'choice.all': 'ALL',
  'choice.all.gloss': 'Saare 9 replicas',
  'slider.customers': 'Grahak',
  'slider.customers.off': 'Sirf phones',
  'slider.customers.on': '24 grahak',
  'slider.customers.on.gloss':
    'Yeh 12 wallets se payment karte hain; har wallet do shehron mein chalta hai',
  'variant.joined': 'Partition nahi',
  'variant.one-rack': 'Mumbai ka ek rack kata',
  'variant.two-racks': 'Mumbai ke do racks kate',
  'variant.delhi-off': 'Delhi kati',
  'variant.all-apart': 'Teeno shehar alag',
  'variant.no-rival': 'Mumbai mein akela writer',
  'variant.wallets': 'do shehron ke saajha wallets',
  'variant.local-wallets': 'ek hi shehar ke wallets',
  'variant.wallets-delhi-off': 'saajha wallets, Delhi 20 s tak kati',
  'reading.mumbai-answered': 'Mumbai ko jawab',
  'reading.mumbai-answered.gloss':
    'Mumbai mein availability: wahan ki kitni requests ko jawab mila.',
  'reading.delhi-answered': 'Delhi ko jawab',
  'reading.delhi-answered.gloss': 'Delhi mein availability: wahan ki kitni requests ko jawab mila.',
  'reading.double-spends': 'Double spends',
  'reading.double-spends.gloss': 'Do payments jo ek hi balance se ho gaye.',
  'reading.never-debited': 'Diye, par kate nahi',
  'reading.never-debited.gloss':
    'Jitne rupaye phones par diye hue dikhe, unmein se jitne sabse naye balance se nahi kate.',
  'reading.payment-p50': 'Payment p50',
  'reading.write-p50': 'Bina read ke write ka p50',
  'reading.violations': 'Violations',
  'reading.all-answered': 'Availability',
  'reading.delhi-in-partition': 'Partition ke dauran Delhi mein availability',
  'reading.south-in-partition': 'Partition ke dauran baaki shehron mein availability',

  'cut.all-apart': 'Teeno shehar alag',
  'cut.two-racks': 'Mumbai ke do racks',
};
