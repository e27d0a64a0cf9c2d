import type { System } from '../system.ts';
import { CLAIMS, READINGS } from './claims.ts';
import { paytm } from './scenario.ts';
import { TRIES, told } from './shown.ts';

export const PAYTM: System = {
  scenario: paytm,
  // Cards and NEFT are the same whatever the wallet does.
  variants: { wallet: { only: { service: 'wallet' } } },
  readings: READINGS,
  claims: CLAIMS,
  picture: { variant: 'wallet', strategy: 'later-wins' },
  oldTries: TRIES,
  told,
};
