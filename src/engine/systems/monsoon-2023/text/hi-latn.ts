export const text = {
  name: 'Mumbai mein monsoon',
  about: 'Mumbai mein do cables toot jaati hain, aur operator do baar mode badalta hai.',
  summary:
    'Baarish Andheri ko kaat deti hai, aur wahan ke logon ko mana hone lagta hai. Duty par aap hain: kya mode badlenge? Yeh ghatna kalpanik hai. Iski ghadi ka ek ghanta run ke 10 s hain.',
  why: 'Orders CP mein chalte hain, jab tak duty wale ko mana hoti requests nahi dikhti.',
  'try.night': 'Us raat jo hua',
  'try.night.see': 'Andheri ki do mein se ek cable pehle hi kat chuki hai.',
  'try.hands-off': '05:00 ka faisla hataiye: CP hi rahe',
  'try.hands-off.see': 'Wahi baarish, par koi AP chalu nahi karta.',
  'try.stay': '10:00 ka faisla taaliye: AP hi rahe',
  'try.stay.see': 'Wahi baarish, par 15:00 tak koi CP par nahi lautta.',
  'try.forward': 'AP, jahan order sirf aage badhta hai',
  'try.forward.see': 'Yeh CRDT hai: do states mein se aage wali jeetti hai.',
  'say.refused':
    '04:00. Doosri cable bhi kat gayi. Andheri ke paas majority nahi, isliye woh mana karta hai.',
  'say.ap':
    '05:00. Operator ne AP chalu kiya. Andheri phir jawab deta hai, par uske orders alag hote ja rahe hain.',
  'say.cp': '10:00. Phir se CP. Andheri ab bhi kata hai, aur phir mana karta hai.',
  'say.still-ap': '10:00. AP hi chal raha hai, aur Andheri writes leta ja raha hai.',
  'say.waiting': '05:00. Koi mode nahi badalta. Andheri ko ghanton tak mana hota rehta hai.',
  'say.overwritten': '11:30. Ek cable jud gayi. Har order ka sirf ek taraf ka version bachta hai.',
  'say.caught-up': '11:30. Ek cable jud gayi, aur Andheri ko saare updates mil gaye.',
  'say.forward': '04:00. Andheri kat gaya, phir bhi jawab deta hai, bhale hi state stale ho.',
  'say.merged': '11:30. Ek cable jud gayi. Har order apni aage wali state par merge hota hai.',
  'end.traded':
    'In faislon se Andheri ko lagataar CP se {answers-gained} jawab zyada mile, aur {orders-lost} confirm ho chuke writes kho gaye.',
  'end.lost':
    'In faislon se Andheri ko zyada jawab nahi mile, aur {orders-lost} confirm ho chuke writes kho gaye.',
  'end.diverged':
    'Ab tak koi write nahi khoya, par checker ko {violations} violation mil chuke hain.',
  'end.gained':
    'Andheri ko lagataar CP se {answers-gained} jawab zyada mile, aur koi write nahi khoya.',
  'end.refused':
    'Andheri ko {andheri-unanswered} baar mana hua. Confirm ho chuka koi write nahi khoya.',
  'end.calm': 'Ab tak Andheri mein kisi ko mana nahi hua, aur koi write nahi khoya.',
  'said.1': '“Outage mein AP chalu karne se paisa bachta hai.”',
  'measured.1':
    'Yeh keemat par nirbhar hai. Agar ek mana {refusal-price} ka aur ek lost write {lost-write-price} ka maanein: {cost}, jabki lagataar CP mein {cost-hands-off}.',
  'said.2': '“CP par laut aao, data phir sahi ho jaayega.”',
  'measured.2':
    'Replicas converge ho jaate hain, par jo overwrite hua woh nahi lautta. Lost writes: {orders-lost}.',
  'said.3': '“Cable kati matlab outage.”',
  'measured.3':
    'Agar doosra raasta ho, toh nahi. Pehli cable katne ke ek second baad se doosri katne tak mana hui requests: {unanswered-on-detour}.',
  'by.rain': 'Baarish',
  'by.operator': 'Operator',
  'by.crew': 'Marammat team',
  'decision.first-cut': 'Western line ki cable kat jaati hai',
  'decision.second-cut': 'Airoli ki cable kat jaati hai',
  'decision.to-ap': 'Orders ko AP par daalna',
  'decision.to-ap.seen':
    'Operator ko dikhta hai: pichhle ghante Andheri ne {requests-last-hour} mein se {refused-last-hour} requests mana ki.',
  'decision.to-cp': 'Orders ko phir CP par daalna',
  'decision.to-cp.seen':
    'Operator ko dikhta hai: pichhle ghante Andheri ne {requests-last-hour} mein se {refused-last-hour} requests mana ki.',
  'decision.first-repair': 'Airoli ki cable jud jaati hai',
  'decision.second-repair': 'Western line ki cable jud jaati hai',

  choices: 'Operator kya kare?',
  'choice.story': 'Switch',
  'choice.story.gloss': '10:00 tak AP',
  'choice.hands-off': 'Sirf CP',
  'choice.hands-off.gloss': 'mode wahi',
  'choice.stay': 'Lamba AP',
  'choice.stay.gloss': '15:00 tak AP',
  'choice.forward': 'CRDT',
  'choice.forward.gloss': 'hamesha AP',
  'view.orders.order-1': 'Orders',
  'view.pay.wallet-andheri': 'Payments',
  'view.pay.wallet-andheri.gloss': 'Operator kuch bhi kare, payments CP mein hi rehte hain.',
  'reading.andheri-now': 'Pichhle 30 min mein Andheri ko jawab',
  'reading.andheri-now.gloss':
    'Ghadi ke pichhle aadhe ghante mein Andheri mein orders ki availability.',
  'reading.andheri-unanswered': 'Mana hua',
  'reading.andheri-unanswered.gloss':
    'Andheri mein orders ki woh requests jo mana hui ya timeout ho gayi.',
  'reading.orders-lost': 'Lost writes',
  'reading.orders-lost.gloss':
    'Order ka badlaav confirm hua, phir ek aise badlaav ne usko mita diya jo us se anjaan tha.',
  'reading.cost': 'Nuksaan',
  'reading.cost.gloss':
    'Andheri mein ek mana {refusal-price} ka aur ek lost write {lost-write-price} ka maana hai. Dono ke neeche doosri keemat aazmaiye.',
  'reading.cost-hands-off': 'Lagataar CP mein nuksaan',
  'reading.pay-unanswered': 'Andheri mein mana',
  'reading.pay-violations': 'Violations',

  'service.orders': 'Orders',
  'service.pay': 'Payments',
  'value.orders.order-1': 'state #',
  'noun.orders.order-1': 'update|updates',
  'read.orders.order-1': 'Dekhiye',
  'write.orders.order-1': '# kijiye',
  'person.nariman-point-#': 'Nariman Point ka grahak #',
  'person.payer-nariman-point': 'Nariman Point ka payer',
  'person.worli-#': 'Worli ka grahak #',
  'person.payer-worli': 'Worli ka payer',
  'person.bkc-#': 'BKC ka grahak #',
  'person.payer-bkc': 'BKC ka payer',
  'person.andheri-#': 'Andheri ka grahak #',
  'person.payer-andheri': 'Andheri ka payer',
  'person.vashi-#': 'Vashi ka grahak #',
  'person.payer-vashi': 'Vashi ka payer',

  'claim.detour': 'Ek cable kati: pehle second ke baad jo requests mana hui ya time out hui',
  'claim.before-ap': 'AP par jaane se pehle: orders mein violations',
  'claim.story-andheri': '05:00 se 10:00 tak AP: Andheri mein orders ki availability',
  'claim.story-elsewhere':
    '05:00 se 10:00 tak AP: baaki jagahon mein orders ki sabse kam availability',
  'claim.story-violations': '05:00 se 10:00 tak AP: orders mein violations',
  'claim.story-lost': '05:00 se 10:00 tak AP: confirm hone ke baad kho gaye writes',
  'claim.story-converged':
    '05:00 se 10:00 tak AP: aakhri repair ke baad bhi replicas converge nahi hue',
  'claim.story-pay-andheri':
    '05:00 se 10:00 tak AP: Andheri mein payments (hamesha CP) ki availability',
  'claim.story-pay-violations': '05:00 se 10:00 tak AP: payments (hamesha CP) mein violations',
  'claim.hands-off-andheri': 'Poore time CP: Andheri mein orders ki availability',
  'claim.hands-off-elsewhere': 'Poore time CP: baaki jagahon mein orders ki sabse kam availability',
  'claim.hands-off-violations': 'Poore time CP: orders mein violations',
  'claim.hands-off-lost': 'Poore time CP: confirm hone ke baad kho gaye writes',
  'claim.hands-off-converged':
    'Poore time CP: aakhri repair ke baad bhi replicas converge nahi hue',
  'claim.hands-off-pay-andheri':
    'Poore time CP: Andheri mein payments (hamesha CP) ki availability',
  'claim.hands-off-pay-violations': 'Poore time CP: payments (hamesha CP) mein violations',
  'claim.stay-andheri': '05:00 se 15:00 tak AP: Andheri mein orders ki availability',
  'claim.stay-elsewhere':
    '05:00 se 15:00 tak AP: baaki jagahon mein orders ki sabse kam availability',
  'claim.stay-violations': '05:00 se 15:00 tak AP: orders mein violations',
  'claim.stay-lost': '05:00 se 15:00 tak AP: confirm hone ke baad kho gaye writes',
  'claim.stay-converged':
    '05:00 se 15:00 tak AP: aakhri repair ke baad bhi replicas converge nahi hue',
  'claim.stay-pay-andheri':
    '05:00 se 15:00 tak AP: Andheri mein payments (hamesha CP) ki availability',
  'claim.stay-pay-violations': '05:00 se 15:00 tak AP: payments (hamesha CP) mein violations',
  'claim.forward-andheri':
    'Poore time AP, order sirf aage badhta hai: Andheri mein orders ki availability',
  'claim.forward-elsewhere':
    'Poore time AP, order sirf aage badhta hai: baaki jagahon mein orders ki sabse kam availability',
  'claim.forward-lost':
    'Poore time AP, order sirf aage badhta hai: confirm hone ke baad kho gaye writes',
  'claim.forward-converged':
    'Poore time AP, order sirf aage badhta hai: aakhri repair ke baad bhi replicas converge nahi hue',
  'claim.forward-pay-andheri':
    'Poore time AP, order sirf aage badhta hai: Andheri mein payments (hamesha CP) ki availability',
  'claim.forward-pay-violations':
    'Poore time AP, order sirf aage badhta hai: payments (hamesha CP) mein violations',
  'claim.forward-regressions':
    'Poore time AP, order sirf aage badhta hai: reads jinmein order peeche gaya',
};
