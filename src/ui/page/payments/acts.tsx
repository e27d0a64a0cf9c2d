/** What a phone offers: to pay somebody, and to ask what became of it. */
import { useEffect, useState } from 'react';
import type { Scenario } from '../../../engine/index.ts';
import type { App } from '../../../store/state/app.ts';
import { personName } from '../../../words/names.ts';
import { useShell } from '../../base/context.ts';
import { useSpeech } from '../../base/payments.ts';
import { ownerOf } from '../../told/payment-text.ts';
import { takeKeys } from '../../base/keys.ts';

const USUAL = 300;
/** The last is more than the built-in accounts have. */
const AMOUNTS = [100, USUAL, 2000, 9000];

interface Offer {
  readonly to: string;
  readonly amount: number;
}

/** The other phones, the last first: on the built-in stages that is whose bank gets cut off. */
function offersOf({ clients, services }: Scenario, client: string): readonly Offer[] {
  const own = clients.find(({ id }) => id === client);
  if (!own) return [];
  const phones = clients.flatMap(({ key, service }) => (key && service === own.service ? key : []));
  const others = (keys: readonly string[]) => [...new Set(keys)].filter((key) => key !== own.key);
  const known = others(phones).toReversed();
  const payees = known.length > 0 ? known : others(Object.keys(services[own.service]!.initial));
  return payees.slice(0, 8).flatMap((to) => AMOUNTS.map((amount) => ({ to, amount })));
}

const usual = (offers: readonly Offer[]): Offer | undefined => offers[AMOUNTS.indexOf(USUAL)];

function pay({ actions }: App, client: string, offer: Offer | undefined): void {
  if (offer) actions.change(client, { kind: 'act', name: 'pay-to', fields: { ...offer } });
}

export function PayActs({ client }: { readonly client: string }) {
  const { app, screen } = useShell();
  const speech = useSpeech();
  const [chosen, choose] = useState(AMOUNTS.indexOf(USUAL));
  useEffect(
    () =>
      takeKeys(screen, {
        q: () => pay(app, client, offersOf(app.store.getState().scenario, client)[chosen]),
        // The next phone comes into sight, and pays.
        w: () => {
          const { slice, scenario } = app.store.getState();
          const all = slice.phones.map((phone) => phone.client);
          const next = all[(all.indexOf(client) + 1) % all.length] ?? client;
          screen.setState({ cards: [next, client] });
          pay(app, next, usual(offersOf(scenario, next)));
        },
      }),
    [app, screen, client, chosen],
  );
  if (!speech) return null;
  const { words, says, scenario } = speech;
  const name = personName(words, client);
  const offers = offersOf(scenario, client);
  const text = ({ to, amount }: Offer) => says.phone.pay({ payee: ownerOf(speech, to), amount });
  const offer = offers[chosen] ?? usual(offers);
  return (
    <div className="phone-acts">
      <button
        type="button"
        className="button quiet"
        aria-label={says.phone.statusLabel({ name })}
        onClick={() => app.actions.check(client)}
      >
        {says.phone.status}
      </button>
      {offer && (
        <span className="pay">
          <button
            type="button"
            className="button"
            aria-label={`${name}: ${text(offer)}`}
            onClick={() => pay(app, client, offer)}
          >
            {text(offer)}
          </button>
          <select
            aria-label={`${name}: ${says.phone.choose}`}
            value={offers.indexOf(offer)}
            onChange={({ target }) => choose(Number(target.value))}
          >
            {offers.map((each, index) => (
              <option key={index} value={index}>
                {text(each)}
              </option>
            ))}
          </select>
        </span>
      )}
    </div>
  );
}
