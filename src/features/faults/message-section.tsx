/** Lists the messages in flight, for keyboard and screen-reader users. */
import { useState } from 'react';
import { inFlightMessages } from '../../app/run/in-flight.ts';
import type { Frame } from '../../app/state/app.ts';
import { useShell } from '../../kit/context.ts';
import { LinkButton, ToggleButton } from '../../kit/buttons.tsx';
import { Select } from '../../kit/inputs.tsx';
import { flightText, messageActions } from '../../views/faults/message-actions.ts';
import type { FaultPanelContext } from '../../views/faults/use-fault-panel-context.ts';
import { usePausedFrame } from '../../views/faults/use-paused-frame.ts';

/** Maximum messages listed; background traffic can have thousands in flight. */
const MOST = 100;
const NONE = -1;

export function MessageFaultsSection({ faultPanel }: { readonly faultPanel: FaultPanelContext }) {
  const { app } = useShell();
  const { message: text } = faultPanel.textContext.text;
  const frame = usePausedFrame();
  return (
    <>
      <p className="second">{text.means}</p>
      {frame ? (
        <Messages faultPanel={faultPanel} frame={frame} />
      ) : (
        <ToggleButton onClick={() => app.actions.play(false)}>{text.pause}</ToggleButton>
      )}
    </>
  );
}

function Messages({
  faultPanel,
  frame,
}: {
  readonly faultPanel: FaultPanelContext;
  readonly frame: Frame;
}) {
  const { app } = useShell();
  const { textContext, summary } = faultPanel;
  const { message: text } = textContext.text;
  const [all, setAll] = useState(false);
  // The selected message. Applying a fault clears the selection, so that a double click cannot hit a second message.
  const [chosen, setChosen] = useState<number | 'first' | null>('first');
  const flights = inFlightMessages(frame);
  const near = flights.filter(({ prominence }) => prominence !== 'background');
  const shown = all || near.length === 0 ? flights.slice(0, MOST) : near;
  const rest = flights.length - shown.length;
  const flight = chosen === 'first' ? shown[0] : shown.find(({ id }) => id === chosen);
  const actions = messageActions(textContext, app, frame, flight ?? flights[0]!, true);
  if (flights.length === 0) return <p>{text.none}</p>;
  return (
    <>
      <label className="break-select message-choice">
        {text.list}
        <Select
          value={flight?.id ?? NONE}
          options={shown.map((one) => [one.id, flightText(textContext, one, summary.operations)])}
          onChange={setChosen}
        >
          <option value={NONE} disabled>
            {text.which}
          </option>
        </Select>
      </label>
      {rest > 0 && !all && (
        <LinkButton onClick={() => setAll(true)}>{text.rest({ messageCount: rest })}</LinkButton>
      )}
      <div className="break-row">
        {actions.map(({ label, run }) => (
          <ToggleButton
            key={label}
            className="break-deed"
            aria-disabled={!flight}
            data-idle={flight ? undefined : ''}
            onClick={() => {
              if (!flight) return;
              run();
              setChosen(null);
            }}
          >
            {label}
          </ToggleButton>
        ))}
      </div>
    </>
  );
}
