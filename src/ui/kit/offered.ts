/**
 * Defines which amounts and transfers the user can choose on the simulated phones, and what a
 * phone's pay button does.
 */

import { TRAFFIC_CROWDS } from '../../engine/internal.ts';
import type { Scenario } from '../../engine/internal.ts';
import { WRITE_KIND_BY_VALUE_KIND, displayedDataOf } from '../../app/run/focus.ts';
import type { StoredValueKind } from '../../app/run/focus.ts';
import type { App } from '../../app/state/app.ts';
import { currentPlayground, isPlayground } from '../../app/state/destinations.ts';
import type { State } from '../../app/state/state.ts';
import { shownPhones } from './screen.ts';
import type { Screen } from './screen.ts';

/** The amounts that the user can pick, by kind of value. For other kinds the amount is always 1, with no picker. */
const AMOUNTS: Readonly<Partial<Record<StoredValueKind, readonly number[]>>> = {
  rupees: [50, 100, 200, 300, 400, 500],
  minutes: [2, 4, 6, 9, 11, 15],
  score: [0, 10, 1, 11, 21, 12],
  platform: [1, 2, 3, 4, 5, 6],
  board: [1, 2, 5, 9, 10, 20],
  seats: [1, 2, 4, 6],
};
/**
 * The payment amounts to offer when a balance is computed as a sum of writes (postings). The range
 * lets the user try two cases:
 * - Some scenarios divide the balance among the replicas. The smallest amount fits within one
 *   replica's share.
 * - An offline card terminal may approve payments only up to a limit. The largest amount is over
 *   that limit.
 */
const POSTINGS = [20, 50, 100, 150, 200, 300, 400, 600];
/** Transfer amounts. The last exceeds the built-in accounts' balances, so that the user can see a declined payment. */
const TRANSFERS = [100, 300, 2000, 9000];
const MAX_PAYEES = 8;
const ONE = [1];
/**
 * Default payment amounts of the first two clients, as indices into the list of amounts. They differ so that replicas
 * on opposite sides of a partition end up with different balances.
 */
const DEFAULT_AMOUNT_INDEXES = [4, 3];
/** The default payments in the playground, which are easy to subtract from its ₹1,000. */
const PLAYGROUND_AMOUNTS = [100, 300];

function amountsOfView({ views = [] }: Screen, scenario: Scenario) {
  const { service, key } = displayedDataOf(scenario);
  const own = views.filter((view) => view.service === service);
  return (own.find((view) => view.key === key) ?? own[0])?.amounts;
}

const sharedAmounts = new WeakMap<Scenario, readonly number[]>();

/**
 * Adds up to two large amounts to `usual`, in the playground and wherever the phones share a wallet
 * with the background traffic (`crowd`). That wallet's balance can be so large that the two phones
 * could not overdraw it with the usual amounts. If the traffic spends from the wallet, one extra
 * amount suits the start of a run and the other suits its end.
 */
function withLargeAmounts(usual: readonly number[], { run, scenario }: State): readonly number[] {
  const { key, settings } = displayedDataOf(scenario);
  if (scenario.crowd?.key !== key && !isPlayground(run)) return usual;
  if (!sharedAmounts.has(scenario)) {
    const large = [0.33, 0.6].map((share) =>
      Number((share * (settings.initial[key] ?? 0)).toPrecision(1)),
    );
    sharedAmounts.set(scenario, [...usual, ...large.filter((amount) => amount > usual.at(-1)!)]);
  }
  return sharedAmounts.get(scenario)!;
}

/** Returns the amounts that the user can choose between on a simulated phone. */
export function selectableAmounts(
  { store }: Pick<App, 'store'>,
  screen: Screen,
): readonly number[] {
  const { scenario } = store.getState();
  const { valueKind, isSumOfWrites } = displayedDataOf(scenario);
  const usual = isSumOfWrites && valueKind === 'rupees' ? POSTINGS : (AMOUNTS[valueKind] ?? ONE);
  return amountsOfView(screen, scenario) ?? withLargeAmounts(usual, store.getState());
}

/**
 * Lists the transfers that `client` can make: every combination of amount and payee. The payees are
 * the accounts of the other user-controlled clients. If there are no such clients, the payees are
 * the service's other keys.
 */
export function selectableTransfers(scenario: Scenario, screen: Screen, client: string) {
  const { clients, services } = scenario;
  const amounts = amountsOfView(screen, scenario) ?? TRANSFERS;
  const own = clients.find(({ id }) => id === client);
  if (!own) return [];
  const others = (keys: readonly string[]) => [...new Set(keys)].filter((key) => key !== own.key);
  const phones = clients.flatMap(({ key, service }) => (key && service === own.service ? key : []));
  const known = others(phones).toReversed();
  const payees = known.length > 0 ? known : others(Object.keys(services[own.service]!.initial));
  return payees.slice(0, MAX_PAYEES).flatMap((to) => amounts.map((amount) => ({ to, amount })));
}

/**
 * Returns the index of the selected money transfer in `all`. Defaults to the second transfer, or to
 * the first if there is no second.
 */
export const selectedTransferIndex = (
  all: readonly unknown[],
  chosen: number | undefined,
): number => (chosen !== undefined && chosen < all.length ? chosen : Math.min(1, all.length - 1));

export const isReadOnlyClient = ({ store }: Pick<App, 'store'>, client: string): boolean =>
  WRITE_KIND_BY_VALUE_KIND[displayedDataOf(store.getState().scenario).valueKind] === null ||
  store.getState().scenario.clients.find(({ id }) => id === client)?.onlyReads === true;

/** True in free play, and in a task or a demo that was made there and so has its ₹1,000. */
const hasPlaygroundAmounts = (state: State): boolean =>
  currentPlayground(state) !== null ||
  (isPlayground(state.run) &&
    state.scenario.services['main']?.initial['wallet'] === TRAFFIC_CROWDS.relatives.balance);

/** Returns the amount on a client's pay button. */
export function offeredAmount(
  { store }: Pick<App, 'store'>,
  screen: Screen,
  client: string,
  index: number,
): number {
  const all = selectableAmounts({ store }, screen);
  // The selectable amounts depend on the kind of value, such as rupees or seats, which may have
  // changed since the user chose. Ignore a chosen amount that is no longer selectable.
  const chosen = all.find((amount) => amount === screen.amountByClient[client]);
  const usual = hasPlaygroundAmounts(store.getState()) ? PLAYGROUND_AMOUNTS[index] : undefined;
  return chosen ?? usual ?? all[(DEFAULT_AMOUNT_INDEXES[index] ?? 1) % all.length]!;
}

/**
 * Performs the action of a phone's main button: a read, a transfer or a payment, depending on the
 * client and the scenario.
 */
export function pressPhoneButton(
  app: Pick<App, 'store' | 'actions'>,
  screen: Screen,
  client: string,
  index: number,
): void {
  const { scenario } = app.store.getState();
  if (isReadOnlyClient(app, client)) app.actions.read(client);
  else if (displayedDataOf(scenario).isMoneyTransfer) {
    const all = selectableTransfers(scenario, screen, client);
    const fields = all[selectedTransferIndex(all, screen.transferIndexByClient?.[client])];
    if (fields) app.actions.change(client, { kind: 'act', name: 'pay-to', fields });
  } else app.actions.pay(client, offeredAmount(app, screen, client, index));
}

/** Presses the pay buttons of the two phones on screen at the same instant. */
export function payFromBothPhones(app: Pick<App, 'store' | 'actions'>, screen: Screen): void {
  const phones = shownPhones(screen, app.store.getState().summary.phones);
  app.actions.payTogether(
    phones.map(({ client }, index) => ({
      client,
      amount: offeredAmount(app, screen, client, index),
    })),
  );
}
