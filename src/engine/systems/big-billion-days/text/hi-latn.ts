export const text = {
  name: 'Big Billion Days',
  about:
    'Sale mein har second 100 customers aate hain, machines 40 ke laayak hain. Koi cable nahi kati.',
  summary:
    'Sale 00:30 par khulti hai: har second 100 customers, aur machines sirf 40 ke laayak. Timeouts dekhkar network partition ka shak hota hai, aur operator teen baar mode badalta hai. Ghatna kalpit hai, kisi company ka record nahi. Iski ghadi ka ek minute run ka 1 s hai.',
  why: 'Stock aur payments CP mein shuru hote hain: koi piece do baar nahi bikna chahiye.',
  'try.day': 'Sale jaisi chali',
  'try.day.see': 'Payments, sale se do minute pehle se. Queues dekhiye.',
  'try.stock': 'Udhar stock ka haal',
  'try.stock.see': 'Offer mein 2,500 pieces hain.',
  'try.room-first': 'Waiting room turant kholiye',
  'try.room-first.see': 'Wahi customers, aur mode ek baar bhi nahi badalta.',
  'try.again': 'Customers phir Pay dabate hain',
  'try.again.see': 'Pehle naye payment ki tarah, phir order number ke saath.',
  'try.cut': 'Asli partition',
  'try.cut.see': 'Pehle overload, phir cable katti hai.',
  'say.full':
    'Queues bhar gayi, aur har shehar mein requests fail ho rahi hain. Saari cables theek hain.',
  'say.stock-ap':
    '00:45. Stock AP par gaya. Jawab badhe, par last write wins kai sales bhool jaata hai.',
  'say.pay-ap':
    '01:30. Payments AP par gaye. Kaam teen machines mein banta, aur zyadatar ko jawab milta hai.',
  'say.pay-cp': '02:30. Payments phir CP par hain, aur unka leader phir overload hai.',
  'say.room-late': '03:30. Aakhir waiting room khula. Ab kisi ko mana nahi hota.',
  'say.room':
    '00:35. Waiting room utne hi bhejta hai jitne machines sambhaal sakein. Ab mana nahi hota.',
  'say.line': 'Jo andar aata hai usko jawab milta hai. Bahar line badhti ja rahi hai.',
  'say.forgotten':
    'Shehar ek-doosre ki ginti overwrite karte hain, aur bik chuke pieces phir bechte hain.',
  'say.twice': 'Isliye customers ke paise do baar katte hain: CP mein, aur bina partition ke.',
  'say.new-id':
    'Timeout ka matlab “nahi” nahi hota. Pehla payment aksar ho chuka hota hai, aur doosra bhi ho jaata hai.',
  'say.same-id':
    'Wahi sale dobara, ab order number idempotency key hai. Kisi ke paise do baar nahi kate.',
  'say.cut':
    'Delhi ka network kat gaya. Sirf Delhi mein mana hota hai, aur wahan ki queue khaali hai.',
  'end.oversold': 'Stock se {oversold|piece zyada bika|pieces zyada bike}.',
  'end.twice': '{paid} payments confirm hue, aur {charged-twice} ke paise do baar kate.',
  'end.waiting':
    '{paid} payments confirm hue; {untold} ke paise bina khabar kate. {waiting} ab bhi line mein hain.',
  'end.untold': '{paid} payments confirm hue; {untold} ke paise kate, par khabar nahi mili.',
  'end.calm': '{paid} payments confirm hue, aur jiske bhi paise kate usko khabar mili.',
  'end.same-id':
    'Idempotency key se retry safe hota hai, par {untold} ke paise phir bhi bina khabar kate.',
  'end.cut':
    'Overload har shehar par padta hai, partition ek taraf. Abhi jawab: Delhi mein {delhi-now}, baaki jagah {elsewhere-now}.',
  'said.1': '“Sale ka din CAP ka sankat tha.”',
  'measured.1':
    'Yeh overload hai: isme koi cable nahi katti. AP se yahan capacity badhti hai, kyunki koi replica doosre ka intezaar nahi karta. Is run mein stock se zyada bike: {oversold}.',
  'said.2': '“Paise do baar AP ki wajah se katte hain.”',
  'measured.2':
    'Agar retry naya payment ho, toh yeh CP mein hi, pehle timeouts ke saath shuru ho jaata hai. Is run mein bina khabar paise kate: {untold}. Do baar kate: {charged-twice}.',
  'said.3': '“Waiting room se overload hal ho jaata hai.”',
  'measured.3':
    'Usse machines wahi kaam karti hain jiska jawab pahunchta hai, par capacity nahi badhti. Is run mein line mein: {waiting}.',
  'by.operator': 'Operator',
  'decision.stock-to-ap': 'Stock ko AP par le jaana',
  'decision.stock-to-ap.seen':
    'Operator ko dikhta hai: pichhle 10 minute mein stock ki {stock-lately} requests ka jawab mila.',
  'decision.pay-to-ap': 'Payments ko AP par le jaana',
  'decision.pay-to-ap.seen':
    'Operator ko dikhta hai: pichhle 10 minute mein {pay-lately} payments ka jawab mila.',
  'decision.pay-to-cp': 'Payments ko phir CP par laana',
  'decision.pay-to-cp.seen':
    'Operator ko dikhta hai: pichhle 10 minute mein {pay-lately} payments ka jawab mila.',
  'decision.room': 'Waiting room kholna',
  'decision.room.seen':
    'Operator ko dikhta hai: pichhle 10 minute mein {pay-lately} payments ka jawab mila.',

  choices: 'Operator kya kare?',
  'choice.story': 'Switch',
  'choice.story.gloss': 'AP, phir CP',
  'choice.hands-off': 'Kuch nahi',
  'choice.hands-off.gloss': 'CP hi rahe',
  'choice.room-first': 'Room',
  'choice.room-first.gloss': 'CP, 00:35 se',
  'slider.again': 'Jawab na mile toh',
  'slider.again.never': 'Retry nahi',
  'slider.again.new': 'Naye payment se retry',
  'slider.again.same': 'Usi order number se retry',
  'slider.merged': 'AP mein stock',
  'slider.merged.off': 'Last write wins',
  'slider.merged.on': 'CRDT counter',
  'variant.new-id': 'Naye payment se retry',
  'variant.remedies': 'Wahi order number, CRDT counter',
  'view.stock.deal': 'Stock',
  'view.pay.account-0': 'Payments',
  'reading.paid': 'Confirm payments',
  'reading.untold': 'Paise kate, khabar nahi',
  'reading.untold.gloss': 'Request timeout hui, par account se paise kat gaye.',
  'reading.charged-twice': 'Paise do baar kate',
  'reading.charged-twice.gloss':
    'Retry par paise kate, jabki pehli koshish mein bhi debit ho chuka tha.',
  'reading.oversold': 'Stock se zyada bike',
  'reading.oversold.gloss': 'Stock ke 2,500 se upar bike pieces.',
  'reading.promised': 'Confirm pieces, stock 2,500 ka',
  'reading.left': 'Record mein bache pieces',
  'reading.waiting': 'Waiting room mein',
  'reading.paid-in-3-hours': 'Teen ghante mein confirm payments, lagbhag 18,000 mein se',
  'reading.first-hour': 'Pehle ghante mein payments ka jawab (CP)',
  'reading.second-hour': 'Doosre ghante mein payments ka jawab',
  'reading.let-in': 'Andar aaye payments ka jawab',
  'reading.untold-in-3-hours': 'Teen ghante mein bina khabar paise kate',

  'service.stock': 'Stock',
  'service.pay': 'Payments',
  'place.stock-mumbai': 'Mumbai stock',
  'place.stock-delhi': 'Delhi stock',
  'place.stock-bengaluru': 'Bengaluru stock',
  'place.pay-mumbai': 'Mumbai payments',
  'place.pay-delhi': 'Delhi payments',
  'place.pay-bengaluru': 'Bengaluru payments',
  'person.payer-#': 'Customer #',
  'person.buyer-#': 'Khareedaar #',
  'person.account-#': 'Customer #',
  'person.account-0': 'Divya',
  'cut.delhi-off': 'Delhi',
};
