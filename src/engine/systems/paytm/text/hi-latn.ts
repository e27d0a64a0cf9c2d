export const text = {
  // Story: name, tries and endings.
  name: 'Wallet, card, NEFT',
  summary:
    'Har sheher wallet ke apne replica se payment karta hai (AP). Reconciliation, yaani hisaab milana, baad mein hota hai. Network partition mein replica ek wallet ke ₹300 tak approve karta hai, phir mana kar deta hai. Asli NEFT mein paise turant katte hain, aur banks ka settlement batch mein hota hai; yeh model balance batch ke time hi dekhta hai. Paytm jaise wallet ka aasaan model; Paytm se koi sambandh nahi.',
  about: 'Network partition mein do sheher ek hi wallet se pay karte hain. Nuksaan kiska?',
  why: '₹300 ki limit tak haan, phir mana. Reconciliation mein paai-paai ka hisaab hota hai.',
  'try.both': 'CRDT: partition ke dono taraf pay kijiye',
  'try.both.see': 'Kabir aur Divya ke wallet mein ₹300 hain.',
  'try.both.1': 'Dono ne ₹200 diye. Har replica ko sirf apni taraf ka payment pata hai.',
  'try.both.2': 'Repair hua: wallet payments ka grow-only set hai, isliye dono payments bache.',
  'try.later-wins': 'Wahi partition, last write wins ke saath',
  'try.later-wins.see': 'Naye timestamp wala balance jeetta hai.',
  'try.later-wins.1': 'Dono ne ₹200 diye. Dono taraf ₹100 dikhta hai.',
  'try.later-wins.2':
    'Repair hua: Kabir ka write naya hai, isliye Divya ka debit kho gaya: lost write.',
  'try.shared-out': 'Escrow: har sheher ko uska hissa dijiye',
  'try.shared-out.see': 'Har sheher ₹300 mein se ₹60 kharch kar sakta hai.',
  'try.shared-out.1': 'Kabir ka ₹200 Delhi ke hisse se zyada hai. Divya ka ₹50 ka payment ho gaya.',
  'try.majority': 'CP: majority ka faisla',
  'try.majority.see': 'Har payment par paanch mein se teen replicas ki haan chahiye.',
  'try.majority.1': 'Majority sirf south mein hai: Divya ka payment hua, Kabir ka nahi.',
  'try.majority.2': 'Repair hua: north ke replicas tak bhi payment pahunch gaya.',
  'try.card': 'Card: offline approval',
  'try.card.see': '₹500 ke card par pehle ₹400 ka payment, phir ₹300 ka.',
  'try.card.1':
    '2 s ke timeout ke baad Kabir ke terminal ne floor limit ke andar khud haan kar di.',
  'try.card.2': 'Repair hua: terminal woh payment bank ko bhejta hai.',
  'try.neft': 'NEFT: batch settlement',
  'try.neft.see': 'Batch yahan har 10 s mein, asal mein har aadhe ghante.',
  'try.neft.1': 'Dono orders le liye gaye. Agle batch tak sirf Divya ka order pahunchega.',
  'try.neft.2': 'Repair hua: Kabir ka order 20 s wale batch ke intezaar mein hai.',
  'try.crowd': '150 customers, aur 30 s ka partition',
  'try.crowd.see': 'Pachaas wallets, har ek do sheheron ka.',
  'try.crowd.1': 'Repair hua: ab reconciliation mein conflicts saamne aate hain.',
  'end.family':
    '“Paid” dikha: {family-requests} mein se {family-ok} ko. Wallet mein ₹300 tha, ab {family-balance} hai.',
  'end.family-owes': 'Ab inhein wallet ko {family-overdraft-rupees} lautane hain.',
  'end.family-lost': 'Balance sahi dikhta hai, par {family-lost-rupees} kabhi kata hi nahi.',
  'end.family-refused': 'Minus se bachne ki keemat availability hai.',
  'end.card-declined':
    'Saamaan bikne ke baad bank ne mana kiya. Account sahi hai, par dukaan ko {family-card-declined-rupees} ka nuksaan hua.',
  'end.card': 'Bank ne kisi payment ko mana nahi kiya.',
  'end.neft-late':
    'Kabir ke order ka batch chhoot gaya; paisa {family-neft-delay} baad pahuncha. Ek rupaya bhi kam nahi hua.',
  'end.neft': 'Kisi order mein der nahi hui.',
  'end.no-payments': 'Abhi wallet se koi payment nahi hua.',
  'end.answered': 'Wallet payments jinka jawab aaya: {wallet-requests} mein se {wallet-answered}.',
  'end.overdrafts':
    'Keemat: {overdraft-rupees} ka minus, {wallets} mein se {overdrafts} wallet mein.',
  'end.lost': '{lost-rupees} “Paid” dikha, par kabhi kata nahi.',
  'end.minority':
    'Kati hui taraf haan mili: wallet se {minority-wallet} mein se {minority-wallet-ok}, card se {minority-card} mein se {minority-card-ok}, NEFT se {minority-neft} mein se {minority-neft-ok} (paisa baad mein).',
  'said.1': '“Sirf 0.01 % payments mein conflict hota hai.” (Maana hua aankda.)',
  'measured.1':
    '{wallets} mein se {overdrafts} wallet minus mein hain. Yeh workload par nirbhar hai: yahan har wallet do sheheron se chalta hai.',
  'said.2': '“Balance alag hon, toh sabse naya timestamp faisla karta hai.”',
  'measured.2':
    'Ab tak khoye debits: {lost-rupees}. Agar last write wins chunkar partition ke dono taraf pay karenge, toh ek debit kho jayega. Profile photo ke liye yeh theek hai, balance ke liye nahi.',

  // Controls: choices, sliders, views and readings.

  // Map: places, people, services, stages and calls.
  'service.cards': 'Card ka bank',
  'service.neft': 'Clearing centre',
  'service.cards.idle': 'Terminal pehle bank se poochta hai. Cable kaatkar card se pay kijiye.',
  'service.cards.partition':
    'Agar bank na mile, toh terminal chhote payments offline approve karta hai.',
  'service.neft.idle': 'Yahan paise agle batch mein katte hain. Asli NEFT mein turant katte hain.',
  'service.neft.partition': 'Partition: order sab lete hain, kati taraf woh queue mein rukta hai.',
  'service.terminals-mumbai': 'Terminal, Mumbai',
  'service.orders-mumbai': 'Branch, Mumbai',
  'service.terminals-delhi': 'Terminal, Delhi',
  'service.orders-delhi': 'Branch, Delhi',
  'service.terminals-bengaluru': 'Terminal, Bengaluru',
  'service.orders-bengaluru': 'Branch, Bengaluru',
  'service.terminals-hyderabad': 'Terminal, Hyderabad',
  'service.orders-hyderabad': 'Branch, Hyderabad',
  'service.terminals-chennai': 'Terminal, Chennai',
  'service.orders-chennai': 'Branch, Chennai',
  'person.kabir-card': 'Kabir',
  'person.kabir-neft': 'Kabir',
  'person.divya-card': 'Divya',
  'person.divya-neft': 'Divya',
  'cut.mumbai-alone': 'Mumbai',
  'cut.all-apart': 'Har sheher alag',
  'stage.asking': 'Terminal bank se kehta hai: $amount debit kijiye.',
  'stage.offline': 'Bank timeout hua. Terminal ne dukaan ke risk par $amount offline approve kiye.',
  'stage.offline.phone': 'Offline: bank timeout hua.',
  'stage.reversing':
    '$amount offline limit se zyada hai. Terminal mana karta hai; paise kate hon toh lautata hai.',
  'stage.accepted': '$payer ka order le liya gaya. Paise batch mein katenge.',
  'stage.accepted.phone': 'Yeh batch mein jayega.',

  // Claims.
  'claim.merge-answered':
    'CRDT merge: payments jinka jawab aaya; limit par mana karna jawab nahi gina jaata',
  'claim.merge-failed': 'CRDT merge: payments jo partition limit ke alawa kisi wajah se fail hue',
  'claim.merge-quick': 'CRDT merge: payments jinka jawab 5 ms mein aaya',
  'claim.merge-family-paid': 'CRDT merge: Kabir aur Divya mein se kitnon ko “Paid” dikha',
  'claim.merge-family-left': 'CRDT merge: Kabir aur Divya ke wallet mein bache rupaye',
  'claim.merge-below-zero': 'CRDT merge: wallets jo minus mein gaye',
  'claim.merge-beyond-limit': 'CRDT merge: wallets jo ₹300 se zyada minus mein gaye',
  'claim.merge-forgotten': 'CRDT merge: payments jo “Paid” dikhe, par kabhi nahi kate',
  'claim.merge-approved': 'CRDT merge: partition ke dauran approve hue payments',
  'claim.merge-unexplained': 'CRDT merge: rupaye jinka reconciliation mein hisaab nahi',
  'claim.lww-answered':
    'Last write wins: payments jinka jawab aaya; limit par mana karna jawab nahi gina jaata',
  'claim.lww-quick': 'Last write wins: payments jinka jawab 5 ms mein aaya',
  'claim.lww-family-paid': 'Last write wins: Kabir aur Divya mein se kitnon ko “Paid” dikha',
  'claim.lww-family-left': 'Last write wins: Kabir aur Divya ke wallet mein bache rupaye',
  'claim.lww-family-lost': 'Last write wins: Kabir aur Divya ke rupaye jo kabhi nahi kate',
  'claim.lww-rupees': 'Last write wins: rupaye jo “Paid” dikhe, par kabhi nahi kate',
  'claim.lww-forgotten': 'Last write wins: payments jo “Paid” dikhe, par kabhi nahi kate',
  'claim.lww-unexplained': 'Last write wins: rupaye jinka reconciliation mein hisaab nahi',
  'claim.cp-divya-paid': 'CP: Divya ke payments jo ho gaye',
  'claim.cp-kabir-paid': 'CP: Kabir ke payments jo ho gaye',
  'claim.cp-family-left': 'CP: Kabir aur Divya ke wallet mein bache rupaye',
  'claim.cp-below-zero': 'CP: wallets jo minus mein gaye',
  'claim.cp-unexplained': 'CP: rupaye jinka reconciliation mein hisaab nahi',
  'claim.share-answered':
    'Escrow: payments jinka jawab aaya; limit par mana karna jawab nahi gina jaata',
  'claim.share-below-zero': 'Escrow: wallets jo minus mein gaye',
  'claim.share-approved': 'Escrow: partition ke dauran approve hue payments',
  'claim.share-unexplained': 'Escrow: rupaye jinka reconciliation mein hisaab nahi',
  'claim.cards-offline': 'Cards, north baaki se alag: offline approve hue payments',
  'claim.cards-above-floor':
    'Cards, north baaki se alag: ₹500 ki floor limit se bade offline payments',
  'claim.cards-need-line':
    'Cards, north baaki se alag: baaki mein se kitnon ko “Network chahiye” dikha',
  'claim.cards-family-paid':
    'Cards, north baaki se alag: Kabir aur Divya mein se kitnon ko “Paid” dikha',
  'claim.cards-merchant-lacks':
    'Cards, north baaki se alag: rupaye jo Kabir wali dukaan ko kabhi nahi mile',
  'claim.neft-accepted': 'NEFT, north baaki se alag: orders jo le liye gaye',
  'claim.neft-paid-in-cut':
    'NEFT, north baaki se alag: orders jinka paisa repair se pehle pahuncha',
  'claim.neft-paid-after':
    'NEFT, north baaki se alag: orders jinka paisa repair ke 12 s baad tak pahuncha',
  'claim.all-agree': 'Wallet, cards aur NEFT: repair se replicas ke converge hone tak',
};
