export const text = {
  // Story: name, tries and endings.
  name: 'Mumbai mein monsoon',
  about: 'Mumbai mein do cables toot jaati hain, aur operator do baar mode badalta hai.',

  // Claims.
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
