import type { SystemRecord } from '../system.ts';
import { CLAIMS, READINGS } from './claims.ts';
import { monsoon } from './scenario.ts';

export const MONSOON: SystemRecord = {
  scenario: monsoon,
  variants: {},
  readings: READINGS,
  claims: CLAIMS,
};
