export const endings = {
  ap: /25 of the 85 orders/,
  cp: /all 50 buyers/,
  cart: /lamp is gone/,
  'cart-merge': /different carts/,
};
