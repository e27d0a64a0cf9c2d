/** How phones ask again, and how the switch protects itself. Each change replays the hands. */
import { useId } from 'react';
import {
  CHECKS_NAMES,
  changesTo,
  lastBank,
  numbersOf,
  setupOf,
} from '../../../store/run/payment-settings.ts';
import type { Setup } from '../../../store/run/payment-settings.ts';
import { placeName } from '../../../words/names.ts';
import { compareBreaker } from '../../base/compare-rules.ts';
import { useApp, useShell } from '../../base/context.ts';
import type { Speech } from '../../told/payment-text.ts';

export function Settings({ speech }: { readonly speech: Speech }) {
  const { app } = useShell();
  const isAlone = useApp(({ lanes }) => lanes.length === 0);
  const name = useId();
  const { panel: says } = speech.says;
  const setup = setupOf(speech.scenario);
  const set = (wanted: Partial<Setup>) => app.actions.tune(changesTo(app.store.getState(), wanted));
  const bank = placeName(speech.words, lastBank(speech.scenario));
  const numbers = { bank, ...numbersOf(speech.scenario) };
  const switches = [
    ['breaker', says.breaker(numbers)],
    ['slow', says.slow(numbers)],
    ['limit', says.limit(numbers)],
    ['hasty', says.hasty],
  ] as const;
  return (
    <>
      <h3>{says.settings}</h3>
      <fieldset className="payment-settings">
        <legend>{says.checks.ask}</legend>
        {CHECKS_NAMES.map((checks) => (
          <label key={checks}>
            <input
              type="radio"
              name={name}
              checked={checks === setup.checks}
              onChange={() => set({ checks })}
            />
            {says.checks[checks]}
          </label>
        ))}
      </fieldset>
      <div className="payment-settings">
        {switches.map(([part, label]) => (
          <label key={part}>
            <input
              type="checkbox"
              checked={setup[part]}
              onChange={({ target }) => set({ [part]: target.checked })}
            />
            {label}
          </label>
        ))}
      </div>
      {isAlone && (
        <button
          type="button"
          className="button quiet payment-compare"
          onClick={() => {
            app.actions.openPanel(null);
            compareBreaker(app);
          }}
        >
          {says.compare}
        </button>
      )}
    </>
  );
}
