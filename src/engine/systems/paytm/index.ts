import type { Scenario } from '../../scenario/types.ts';
import type { System, Variant } from '../system.ts';
import { CLAIMS } from './claims.ts';
import { paytm as scenario } from './scenario.ts';
import { TRIES, told } from './shown.ts';

/** Cards and NEFT are the same whatever the wallet does. */
function walletAlone(): Scenario {
  const clients = scenario.clients.filter(({ service }) => service === 'wallet');
  const ids = new Set(clients.map(({ id }) => id));
  return {
    ...scenario,
    services: { wallet: scenario.services['wallet']! },
    clients,
    timeline: scenario.timeline.filter((act) => act.kind !== 'invoke' || ids.has(act.client)),
  };
}
const alone: Variant = { scenario: walletAlone(), settings: [], interventions: [] };
const under = (value: string): Variant => ({ ...alone, settings: [{ path: 'strategy', value }] });

export const PAYTM: System = {
  scenario,
  runs: {
    merge: { scenario, settings: [], interventions: [] },
    'later-wins': under('later-wins'),
    'shared-out': under('shared-out'),
    majority: under('majority'),
  },
  claims: CLAIMS,
  picture: 'later-wins',
  tries: TRIES,
  told,
};
