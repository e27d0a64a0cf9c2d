export const endings = {
  quorum: /^A quorum is not a lock\. ₹700 was paid from ₹600, ₹[23]00 is left/,
  serial: /^One paid ₹300; the other found ₹300 and was declined\./,
  'local-serial': /₹700 was paid from ₹600, and ₹[34]00 was never debited\.$/,
  levels: /of ₹450 paid, the newest balance misses ₹300\.$/,
};
