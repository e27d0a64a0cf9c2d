export const text = {
  // Story: name, tries and endings.
  name: 'UPI: Pending kyun?',
  summary:
    'Meera ka bank debit karta hai, Divya ka bank credit, aur beech ka switch har step darj karta hai. Timeout ho, yaani jawab time par na aaye, toh yeh model nateeje ka andaaza nahi lagata; asal mein NPCI kuch merchant payments ko “deemed accepted” ginta hai. Har service ke teen replicas aur Raft ki majority hamari choice hain. Yeh aasaan model hai, NPCI ya kisi bank ka nahi.',
  about: 'Ek payment, do banks, ek switch. Agar beech mein ek bank timeout ho jaye toh?',
  why: 'Yeh model andaaza nahi lagata: agar nateeja pata na ho, toh phone Pending dikhata hai.',
  'try.way': 'Ek payment ka poora raasta',
  'try.way.see': 'Meera ka bank ₹300 debit karta hai, phir Divya ka bank credit.',
  'try.way.1': 'Dono banks ne confirm kiya. Ab jaakar phone par Paid aata hai.',
  'try.pending': 'Divya ka bank kata ho, tab usko paise bhejiye',
  'try.pending.see': 'Debit hota hai, par credit timeout ho jaata hai.',
  'try.pending.1': 'Pending: Meera ke paise kat gaye. Divya ko mile ya nahi, kisi ko nahi pata.',
  'try.pending.2': 'Repair ho gaya. Switch usi idempotency key se retry karta hai.',
  'try.returned': 'Agar Divya ka apna hi bank kata ho',
  'try.returned.see': 'Uske paise kate ya nahi? Jawab nahi aata.',
  'try.returned.1': 'Pending. Paise kate hon ya nahi, switch reversal maangta hai.',
  'try.returned.2': 'Repair ho gaya. Reversal ki request bank tak pahunchti hai.',
  'try.hasty': 'Turant refund kyun nahi?',
  'try.hasty.see': 'Divya ka bank paise credit karta hai. Sirf uska jawab kho jaata hai.',
  'try.hasty.1': 'Injected bug: switch ne timeout ko “fail” maan kar Meera ko refund de diya.',
  'try.two-phase': 'Two-phase commit (2PC)',
  'try.two-phase.see': 'Meera ka bank ready hai, Divya ke bank ka vote nahi aata.',
  'try.two-phase.1': 'Abhi kuch commit nahi hua, isliye switch befikr abort kar sakta hai.',
  'end.balances': 'Meera ke paas {meera-balance}, Divya ke paas {divya-balance} hain.',
  'end.way': 'Payment mein {resolution-time} lage.',
  'end.pending': '{resolution-time} baad faisla hua, dobara pay kiye bina.',
  'end.returned':
    'Wahi Pending, nateeja alag: {resolution-time} baad pata chala ki payment nahi hua.',
  'end.hasty': 'Isiliye timeout ka matlab Pending hai.',
  'end.two-phase': '{resolution-time} mein abort hua: saaf mana, koi Pending nahi.',
  'end.no-payments': 'Abhi kisi ko koi jawab nahi mila.',
  'end.payments': 'Payments: {payments}, inmein Pending: {timed-out}.',
  'end.money-conserved': 'Na ek rupaya bana, na gayab hua.',
  'end.money-created': '{money-created} hawa se ban gaye.',
  'end.money-lost': '{money-lost} gayab hain.',
  'said.1': '“Ek UPI payment mein 2.5 s lagte hain.” (Maana hua aankda.)',
  'measured.1':
    'Latency, p50: {payment-median}. Model mein na PIN hai, na app, na core banking system.',
  'said.2': '“UPI two-phase commit karta hai, aur sab replicas ki haan chahiye.”',
  'measured.2':
    'UPI mein pehle debit hota hai, phir credit, aur fail hone par reversal; 2PC yahan compare karne ke liye hai. Is model mein har step Raft ki majority confirm karti hai: yeh hamari choice hai, UPI ka fact nahi.',

  // Controls: choices, sliders, views and readings.

  // Map: places, people, services, stages and calls.

  // Claims.
  'claim.successor-frees':
    '2PC, dono banks ke prepare karte hi coordinator ka leader crash: paise kitni der hold par rahe',
  'claim.alone-holds': 'Wahi crash, agar coordinator ek hi machine par ho aur 20 s baad laute',
  'claim.alone-pending':
    'Agar switch ek hi machine par ho aur kabhi na laute: hamesha Pending rahe payments',
};
