/** A client's panel for multi-step payments. It shows the payment's outcome instead of a balance. */
import { transferFor, transfersOf } from '../../kit/offered.ts';
import { useActions, useApp, useScreen, useShell } from '../../kit/context.ts';
import { OutcomeMark } from '../../kit/icons/icons.tsx';
import { checksText, ownerOf, paymentText, ticketOf } from '../../wording/flow-text.ts';
import { useCoarseTime, useFlowWords } from '../../wording/use-flows.ts';

export function FlowResult({ client }: { readonly client: string }) {
  const speech = useFlowWords();
  const trail = useApp(({ slice }) => slice.flows?.trails[client]);
  const now = useCoarseTime();
  if (!speech) return null;
  if (!trail) return <span className="only-wide second">{speech.says.phone.idle}</span>;
  const { mark, head, tail } = ticketOf(speech, trail);
  return (
    <>
      <OutcomeMark kind={mark} />
      <p className="row-flow">
        <output>
          <b>{head}</b> <span>· {paymentText(speech, trail)}</span> <small>{tail}</small>
        </output>{' '}
        {/* The countdown is outside the live region, so that screen readers do not announce every tick. */}
        <small>{checksText(speech, trail, now)}</small>
      </p>
    </>
  );
}

export function TransferActs({ client, name }: { readonly client: string; readonly name: string }) {
  const { screen } = useShell();
  const actions = useActions();
  const speech = useFlowWords();
  const shown = useScreen((state) => state);
  const chosen = shown.transfers;
  if (!speech) return null;
  const { phone: says } = speech.says;
  const all = transfersOf(speech.scenario, shown, client);
  const index = transferFor(all, chosen?.[client]);
  const labels = all.map(({ to, amount }) => says.pay(ownerOf(speech, to), amount));
  return (
    <>
      <button
        type="button"
        className="button quiet"
        aria-label={says.statusLabel(name)}
        onClick={() => actions.check(client)}
      >
        {says.status}
      </button>
      {all.length > 0 && (
        <span className="pay">
          <button
            type="button"
            className="button"
            aria-label={`${name}: ${labels[index]}`}
            onClick={() =>
              actions.change(client, { kind: 'act', name: 'pay-to', fields: all[index]! })
            }
          >
            {labels[index]}
          </button>
          <select
            aria-label={`${name}: ${says.choose}`}
            value={index}
            onChange={({ target }) =>
              screen.setState({ transfers: { ...chosen, [client]: Number(target.value) } })
            }
          >
            {labels.map((label, i) => (
              <option key={i} value={i}>
                {label}
              </option>
            ))}
          </select>
        </span>
      )}
    </>
  );
}
