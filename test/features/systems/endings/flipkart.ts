export const endings = {
  ap: /25 of the 85 orders/,
  cp: /all 50 buyers/,
  plenty: /381 phones/,
  cart: /lamp is gone/,
  'cart-merge': /different carts/,
};
