/** What a phone's button does by itself: pay, announce, like; or look, for who only looks. */
import type { Scenario } from '../../engine/index.ts';
import { CHANGES, lookedAt } from '../../store/run/looked.ts';
import type { KeptName } from '../../store/run/looked.ts';
import type { App } from '../../store/state/app.ts';
import type { Screen } from './screen.ts';

/** Where one is all that makes sense, nobody is asked to choose. */
const AMOUNTS: Readonly<Partial<Record<KeptName, readonly number[]>>> = {
  rupees: [50, 100, 200, 300, 400, 500],
  minutes: [2, 4, 6, 9, 11, 15],
  platform: [1, 2, 3, 4, 5, 6],
  board: [1, 2, 5, 9, 10, 20],
  seats: [1, 2, 4, 6],
};
/** From below a replica's share of a ledger to beyond a terminal's floor limit. */
const POSTINGS = [20, 50, 100, 150, 200, 300, 400, 600];
/** The last is more than the built-in accounts have. */
const TRANSFERS = [100, 300, 2000, 9000];
const MOST_PAYEES = 8;
const ONE = [1];
/** Rivals' first amounts differ, else both sides would show the same. */
const FIRST = [4, 3];

type Seen = Pick<App, 'store' | 'frame'>;

export const amountsFor = ({ store }: Pick<App, 'store'>): readonly number[] => {
  const { kept, addsUp } = lookedAt(store.getState().scenario);
  return addsUp && kept === 'rupees' ? POSTINGS : (AMOUNTS[kept] ?? ONE);
};

/** Each amount for each payee: the other phones, the last first, or else other keys of the service. */
export function transfersOf({ clients, services }: Scenario, client: string) {
  const own = clients.find(({ id }) => id === client);
  if (!own) return [];
  const others = (keys: readonly string[]) => [...new Set(keys)].filter((key) => key !== own.key);
  const phones = clients.flatMap(({ key, service }) => (key && service === own.service ? key : []));
  const known = others(phones).toReversed();
  const payees = known.length > 0 ? known : others(Object.keys(services[own.service]!.initial));
  return payees.slice(0, MOST_PAYEES).flatMap((to) => TRANSFERS.map((amount) => ({ to, amount })));
}

/** The index of the chosen transfer, if it is still offered. */
export const transferFor = (all: readonly unknown[], chosen: number | undefined): number =>
  chosen !== undefined && chosen < all.length ? chosen : 1;

export const onlyLooks = ({ store }: Pick<App, 'store'>, client: string): boolean =>
  CHANGES[lookedAt(store.getState().scenario).kept] === null ||
  store.getState().scenario.clients.find(({ id }) => id === client)?.onlyReads === true;

/**
 * Beside other systems never more than the phone's copy holds, unless somebody chose so: rules are compared by
 * what they answer, and "not enough money" is the same answer under each.
 */
export function offered(
  { store, frame }: Seen,
  screen: Screen,
  client: string,
  index: number,
): number {
  const { lanes, scenario } = store.getState();
  const { kept, addsUp } = lookedAt(scenario);
  const all = amountsFor({ store });
  // What was chosen for another thing is no amount of this one.
  const chosen = all.find((each) => each === screen.amounts[client]);
  const wanted = chosen ?? all[FIRST[index] ?? 1] ?? 1;
  if (lanes.length === 0 || chosen !== undefined || kept !== 'rupees' || addsUp) return wanted;
  const owner = scenario.clients.find(({ id }) => id === client);
  const slots = Object.entries(scenario.services).flatMap(([id, { hosts }]) =>
    hosts.map((host) => id === owner?.service && host === owner.host),
  );
  const held = frame()?.replicas[slots.indexOf(true)]?.value ?? 0;
  // Together more than there is, and not the same: else both sides would show one number.
  return held > 0 ? Math.min(wanted, Math.ceil(held / (index + 1))) : wanted;
}

/** Presses it. */
export function press(
  app: Seen & Pick<App, 'actions'>,
  screen: Screen,
  client: string,
  index: number,
): void {
  const { scenario } = app.store.getState();
  if (onlyLooks(app, client)) app.actions.check(client);
  else if (lookedAt(scenario).isTransfer) {
    const all = transfersOf(scenario, client);
    const fields = all[transferFor(all, screen.transfers?.[client])];
    if (fields) app.actions.change(client, { kind: 'act', name: 'pay-to', fields });
  } else app.actions.pay(client, offered(app, screen, client, index));
}
