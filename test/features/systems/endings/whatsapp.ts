export const endings = {
  vanishes: /^In all five regions, travellers missed their own post \d\d times\./,
  session: /^Nobody missed their own post\. Asha’s last read took 7\d\sms\.$/,
  cut: /^Nobody missed their own post, but people on the move were refused \d times\.$/,
  october: /^1\d\d requests reached no replica\./,
  'routes-stay': /^Without a backbone, people who stayed at home had 100\s% /,
};
