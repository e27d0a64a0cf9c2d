export const text = {
  // Story: name, tries and endings.
  name: 'Likes aur lists',
  summary:
    'Teen sheher CRDT, yaani merge hone wala data, share karte hain: likes ka counter, shopping list aur ek page. Network partition mein bhi har replica writes leta hai, aur repair ke baad sab converge karte hain, yaani ek jaise ho jaate hain. Par isse ek seat ka do baar bikna nahi rukta.',
  about: 'Teen sheher CRDT se likes ginte hain. Kya ek-doosre se poochna zaroori hai?',
  why: 'Jawab zaroor milta hai, aur koi like nahi khota: replicas ki ginti baad mein merge hoti hai.',
  'try.alone': 'Partition: teenon sheher alag kijiye',
  'try.alone.see': 'Har replica sirf apne sheher ke likes ginta hai.',
  'try.together': 'Counter CRDT: 6 second alag, phir repair',
  'try.together.see': 'Har replica sirf apne sheher ke likes ginta hai.',
  'try.together.1': 'Repair ho gaya: PN-Counter har sheher ki ginti jodkar merge karta hai.',
  'try.later-wins': 'Wahi partition, last write wins ke saath',
  'try.later-wins.see': 'Har replica sirf apne sheher ke likes ginta hai.',
  'try.later-wins.1': 'Repair ho gaya: sirf sabse naye timestamp wali ginti bachti hai.',
  'try.list': 'Set CRDT: Mumbai mein candles hataiye, Delhi mein jodiye',
  'try.list.see': 'Meera list mein candles jodti hai.',
  'try.list.1': 'Network partition: Meera aur Kabir ko ek-doosre ke badlaav nahi dikhte.',
  'try.list.2': 'Repair ho gaya: replicas apni lists merge karte hain.',
  'try.page': 'Text CRDT: ek page, do sheher',
  'try.page.see': 'Meera aur Kabir ko ek-doosre ki line nahi dikhti.',
  'try.page.1': 'Repair ho gaya: sequence CRDT (Fugue) dono ke pages merge karta hai.',
  'try.seats': 'Jahan CRDT kaafi nahi: seats bechna',
  'try.seats.see': 'Har sheher wahi 90 seats bech raha hai.',
  'try.seats.1': 'Repair ho gaya: replicas converge hue, par minus mein. Escrow isko rokta hai.',
  'end.diverged':
    'Confirm hue likes: {likes-ok}. Replicas ki ginti alag-alag hai: {likes-lowest} se {likes-highest} tak.',
  'end.converged': 'Teenon replicas {likes-highest} par converge hue. Koi like nahi khoya.',
  'end.converged-lost':
    'Teenon replicas {likes-highest} par converge hue, jabki {likes-ok} likes confirm hue. Lost writes: {likes-lost}.',
  'end.list': '3 mein se {lists-with-candles} sheher ki list mein candles hain.',
  'end.add-wins': 'OR-Set mein add aur remove saath hon, toh add jeetta hai.',
  'end.page': '3 mein se {pages-with-both-lines} sheher ke page par dono lines poori hain.',
  'end.sold': '90 seats mein se {seats-sold} biki.',
  'end.oversold': '90 seats {seats-sold} logon ko bik gayi: {seats-oversold} ko seat nahi milegi.',
  'end.likes': 'Confirm hue likes: {likes-ok}, khoye: 0.',
  'end.likes-lost': 'Confirm hue likes: {likes-ok}, khoye: {likes-lost}.',
  'said.1': '“CRDT ho, toh conflicts khud sulajh jaate hain.”',
  'measured.1':
    'Replicas converge toh karte hain, par “koi seat do baar na bike” jaisa invariant toot sakta hai. 90 seats mein se {seats-sold} biki.',

  // Controls: choices, sliders, views and readings.
  'choice.ap.gloss': 'CRDT: merge',
  'choice.later-wins': 'LWW',
  'choice.later-wins.gloss': 'last write wins',
  'choice.shared-out': 'Escrow',
  'choice.shared-out.gloss': 'apna hissa',
  'choice.decided-by-hand': 'Siblings',
  'choice.decided-by-hand.gloss': 'sab versions rakho',
  'view.likes.likes': 'Likes',
  'view.seats.seats': 'Seats',
  'view.shared.list': 'Shopping list',
  'view.shared.page': 'Page',
  'reading.likes-accepted': 'Likes mile',
  'reading.likes-missing': 'Ek sheher mein kam',
  'reading.likes-missing.gloss':
    'Mile hue likes mein se us sheher ki ginti ghatayi, jiske paas sabse kam hain. CRDT repair ke baad barabar ho jaata hai; last write wins kabhi nahi.',
  'reading.likes-refused': 'Likes mana',
  'reading.tickets-sold': 'Seats biki',
  'reading.seats-in-stock': 'Seats bachi',
  'reading.seats-in-stock.gloss':
    'Sab replicas ko milakar ginti. Agar minus mein hai, toh seats ek se zyada baar biki hain.',
  'reading.buyers-refused': 'Jawab nahi mila',
  'reading.list-edits': 'Edits hue',
  'reading.list-siblings': 'Mumbai mein versions',
  'reading.list-refused': 'Edits mana',
  'reading.page-edits': 'Edits hue',
  'reading.page-refused': 'Edits mana',

  // Map: places, people, services, stages and calls.

  // Claims.
  'claim.likes-answered': 'Likes jinka jawab time par mila, har sheher mein',
  'claim.likes-apart':
    'Repair se theek pehle: doosre sheheron ke likes jo replica ke paas nahi hain',
  'claim.likes-agree': 'Repair ke baad replicas kitni der mein converge hue',
  'claim.likes-lost': 'PN-Counter: confirm hue likes jo aakhir mein kho gaye',
  'claim.likes-lost-lww': 'Wahi ginti, last write wins ke saath',
  'claim.list-kept':
    'OR-Set: repair ke baad kitne replicas ki list mein diyas aur lamps hain, sweets nahi',
  'claim.list-versions': 'Siblings: repair ke baad Lata ko list ke kitne versions dikhte hain',
  'claim.list-back':
    'Siblings: jab Lata ne har version ki sab cheezein rakhi, toh kitne replicas mein sweets laut aayi',
  'claim.page-whole':
    'Sequence CRDT: kitne replicas ke page par teenon shabd poore hain, ek hi kram mein',
  'claim.page-backwards': 'Wahi ginti, agar har shabd aakhri letter se ulta likha jaye',
  'claim.seats-left': 'Partition mein teenon sheheron ki bikri ke baad 90 mein se bachi seats',
  'claim.seats-shared-sold': 'Escrow: kitni seats biki, agar har sheher ke paas apni 30 hon',
  'claim.seats-one-city': 'Wahi ginti, agar sirf Mumbai kharide: 60 seats khaali rehti hain',
};
