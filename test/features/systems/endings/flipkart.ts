export const endings = {
  ap: /25 orders have no phone.* 25 refused/,
  cp: / 50 refused/,
  cart: /lamp is gone/,
  'cart-merge': /different carts/,
};
