export const text = {
  name: 'Blockchains aur ek bank',
  about:
    'Ek partition, teen ledgers: longest chain payments palat deti hai, Byzantine voting ruk jaati hai, aur Raft majority ko jawab deta hai.',
  summary:
    'Saat replicas par 50 parivaron ke wallets hain, aur Delhi ek minute ke liye kat jaati hai. Dekhiye kaun pay kar paata hai, aur aakhir mein kiska payment tikta hai. Bitcoin aur Tendermint se prerit: ek simplified model, unse koi sambandh nahi.',
  why: 'Blockchains ko aksar CP kaha jaata hai. Dekhiye yeh wali partition mein kya karti hai.',
  'try.chain': 'Longest chain: dono shehron se payment',
  'try.chain.see': 'Delhi kat jaati hai. ₹500 mein se Kabir ₹400 deta hai aur Divya ₹300.',
  'try.chain.1':
    'Fork ban gaya: har side apne blocks mine karti hai, aur dono mein ek-ek payment hai.',
  'try.chain.2':
    'Chhe confirmations (apna block aur upar paanch) par dono ko Paid dikha: ₹500 mein se ₹700.',
  'try.chain.3':
    'Network jud gaya. Lamba fork jeetta hai; doosra apne payments samet hat jaata hai.',
  'try.votes': 'BFT: 7 mein se 5 votes chahiye',
  'try.votes.see':
    'Wahi partition. 2 jhoothe replicas se bachne ke liye block ko 7 mein se 5 votes chahiye.',
  'try.votes.1':
    'Delhi ke paas 3 votes hain, south ke paas 4. Kisi ke paas 5 nahi, toh koi block nahi banta.',
  'try.votes.2': 'Majority bhi ruki hai. Kisi ko jawab nahi milta, aur galat jawab bhi nahi.',
  'try.votes.3': 'Network jud gaya, votes mil gaye: ek payment hota hai, doosra decline.',
  'try.bank': 'Raft: majority kaafi hai',
  'try.bank.see':
    'Wahi partition. Bank ko apni machines par bharosa hai, isliye 7 mein se 4 kaafi hain.',
  'try.bank.1':
    'South mein 7 mein se 4 hain: Divya ka payment hua. Delhi mein 3: Kabir ko mana kar diya.',
  'try.bank.2': 'Har parivar mein sirf south wala sadasya pay kar paata hai.',
  'try.deeper': '12 confirmations tak rukiye',
  'try.deeper.see':
    'Ab payment 12 confirmations ke baad maana jaata hai. Partition do minute chalta hai.',
  'try.deeper.1': 'Dono forks badhte hain. Kisi side ko doosre fork ka pata nahi.',
  'try.deeper.2': 'Dono payments ko 12 confirmations mil gaye, aur dono ko Paid dikhta hai.',
  'try.byzantine': 'Majority aur ek jhootha replica',
  'try.byzantine.see':
    'Delhi aur Bengaluru sirf Mumbai ko sunte hain. Woh Byzantine hai: dono ko vote deta hai.',
  'try.byzantine.1':
    'Mumbai ko milakar har side ke 4 votes hain. Chahiye 5, isliye jhooth bekaar gaya.',
  'try.byzantine.2':
    'Ab saadi majority, 7 mein se 4, ke saath replay: har side apne blocks decide karti hai.',
  'end.undone':
    'Chain ne dono sides ko jawab diya, phir confirm ho chuke payments palat diye. Ginti: {undone}.',
  'end.forked': 'Ledger mein fork hai. Dono taraf se kharch hue wallets: {double-spends}.',
  'end.final':
    'Ab tak har confirmed payment kaayam hai. Delhi mein Paid: {delhi-paid}; south mein: {south-paid}; wait mein: {waiting}.',
  'end.votes':
    'Network judne tak BFT ne kisi ko jawab nahi diya: Kabir ne {kabir-waited} wait kiya. Koi payment nahi palta.',
  'end.bank':
    'Raft ne south mein {south-paid|payment|payments} confirm kiye, Delhi mein ek bhi nahi. Yeh sab final hain.',
  'end.deeper':
    'Partition lamba ho toh kitne bhi confirmations kam hain. 12 confirmations ke baad palte payments: {undone}.',
  'end.byzantine':
    'Ek jhoothe replica se do majorities ban gayi: ₹500 mein se {phones-paid} gaye. Do-tihai se zyada votes zaroori hain.',
  'said.1': '“Bitcoin CP hai: sabke paas ek hi ledger hota hai.”',
  'measured.1':
    'Longest chain partition ke dono taraf jawab deti hai: woh available hai, linearizable nahi. Is run mein ab tak uske double spends: {chain-double-spends}.',
  'said.2': '“Chhe confirmations ke baad payment final hai.”',
  'measured.2':
    'Chhe confirmations chhote rival miner se bachate hain, partition se nahi. Is run mein ab tak chain ke palte hue confirmed payments: {chain-undone}.',
  'said.3': '“Blockchain mein machines ki majority faisla karti hai.”',
  'measured.3':
    'Agar machines jhooth bol sakti hain, toh do-tihai se zyada chahiye: yahan 7 mein se 5. Aakhri demo dikhata hai ki ek jhootha replica majority ka kya karta hai.',

  choices: 'Replicas faisla kaise karte hain?',
  'choice.chain': 'Longest chain',
  'choice.chain.gloss': 'Koi bhi block jode',
  'choice.votes': 'BFT',
  'choice.votes.gloss': '7 mein se 5 votes',
  'choice.bank': 'Raft',
  'choice.bank.gloss': '7 mein se 4 raazi',
  'slider.confirmations': 'Confirmations (longest chain)',
  'slider.confirmations.deep-1': '1 confirmation',
  'slider.confirmations.deep-6': '6 confirmations',
  'slider.confirmations.deep-12': '12 confirmations',
  'slider.mumbai': 'Mumbai ka replica (BFT)',
  'slider.mumbai.honest': 'Mumbai imaandaar hai',
  'slider.mumbai.byzantine': 'Mumbai jhootha hai',
  'slider.mumbai.majority': 'Mumbai jhootha, 7 mein se 4 kaafi',
  'variant.joined': 'Koi partition nahi',
  'variant.one-rack': 'Delhi ka ek rack kata',
  'variant.delhi-off': 'Delhi ek minute kati',
  'variant.longer-partition': '12 confirmations, Delhi do minute kati',
  'variant.byzantine': 'Mumbai dono shehron se jhooth bolta hai',
  'variant.byzantine-majority': 'Mumbai jhootha, 7 mein se 4 kaafi',
  'reading.delhi-paid': 'Delhi mein Paid',
  'reading.south-paid': 'South mein Paid',
  'reading.south-paid.gloss': 'Mumbai aur Bengaluru mein confirm hue payments.',
  'reading.double-spends': 'Double spends',
  'reading.double-spends.gloss': 'Do payments jo ek hi balance se confirm hue.',
  'reading.undone': 'Paid, phir radd',
  'reading.undone.gloss': 'Confirmed payments jo ab kisi replica ki chain mein nahi hain.',
  'reading.forked-blocks': 'Longest chain se bahar ke blocks',
  'reading.forked-share': 'Longest chain se bahar ke blocks ka hissa',
  'reading.answered': 'Jawab mile',
  'reading.answered-soon': '50 s ke andar jawab mile',
  'reading.delhi-answered': 'Delhi mein jawab mile',
  'reading.south-settled': 'Network katne ke 3 s baad se south mein availability',
  'reading.others-answered': 'Baaki chhe replicas par availability',
  'reading.since-repair': 'Network judne ke baad pehla jawab',
  'reading.all-paid-twice': 'Runs jinmein sabhi 50 parivaron ko do baar Paid dikha',
  'reading.undone-less-twice': 'Radd payments aur double spends ka antar',
  'reading.phones-undone': 'Runs jinmein ek phone ka payment radd hua',
  'reading.delhi-wins': 'Runs jinmein Delhi ka fork jeeta',
  'reading.violations': 'Violations',
  'reading.diverged': 'Replicas converge nahi hue (1 yaani haan)',
  'reading.payment-p50': 'Payment p50',

  'cut.one-rack': 'Delhi ka ek rack',
};
