/** In place of the rule: how the switch goes on when a bank is silent. Choosing replays the hands. */
import { useEffect, useId, useState } from 'react';
import { useShallow } from 'zustand/shallow';
import { FLOWS, changesTo, setupOf } from '../../../store/run/payment-settings.ts';
import type { Flow } from '../../../store/run/payment-settings.ts';
import type { App } from '../../../store/state/app.ts';
import type { PaymentMessages } from '../../../words/load-payments.ts';
import { useApp, useShell } from '../../base/context.ts';
import { ToolIcon } from '../../base/icons/icons.tsx';
import { useSpeech } from '../../base/payments.ts';
import { takeKeys } from './keys.ts';

export const chooseFlow = ({ store, actions }: App, flow: Flow): void =>
  actions.tune(changesTo(store.getState(), { flow }));

export function FlowName({ says, flow }: { readonly says: PaymentMessages; readonly flow: Flow }) {
  const { name, term } = says.flows[flow];
  return (
    <>
      {name} <span className="rule-letters">{term}</span>
    </>
  );
}

export function FlowChoice() {
  const { app, screen } = useShell();
  const says = useSpeech()?.says;
  const { flow, hasty } = useApp(useShallow(({ scenario }) => setupOf(scenario)));
  const [open, setOpen] = useState(false);
  const name = useId();
  useEffect(() => {
    const next = FLOWS[(FLOWS.indexOf(flow) + 1) % FLOWS.length]!;
    return takeKeys(screen, { m: () => chooseFlow(app, next) });
  }, [app, screen, flow]);
  if (!says) return null;
  const more = () => app.actions.openPanel('payments');
  return (
    <div className="rule flow-choice" data-folded="true" data-open={open} data-hasty={hasty}>
      <div className="rule-folded only-phone">
        <button
          type="button"
          className="rule-row"
          aria-expanded={open}
          onClick={() => setOpen(!open)}
        >
          <span>
            <small>{says.flows.ask}</small>
            <b>
              <FlowName says={says} flow={flow} />
            </b>
          </span>
          <ToolIcon kind="down" />
        </button>
        <button type="button" className="link rule-cap" onClick={more}>
          {says.flows.moreShort}
        </button>
      </div>
      <fieldset className="rule-choices">
        <legend>{says.flows.ask}</legend>
        <div className="rule-parts">
          {FLOWS.map((each) => (
            <label key={each} data-checked={each === flow && !hasty}>
              <input
                type="radio"
                name={name}
                checked={each === flow && !hasty}
                onChange={() => {
                  setOpen(false);
                  chooseFlow(app, each);
                }}
              />
              <span>
                <FlowName says={says} flow={each} />
              </span>
            </label>
          ))}
        </div>
        <div className="rule-beyond only-wide">
          <p>{says.flows.ask}</p>
          <button type="button" className="link" onClick={more}>
            {says.flows.more}
          </button>
        </div>
      </fieldset>
    </div>
  );
}
