/** Above the systems: the headline of the comparison, else what one does here; and the way back to one. */
import type { ReactNode } from 'react';
import { optionInForce } from '../../../store/run/choices.ts';
import type { App } from '../../../store/state/app.ts';
import type { Differing, LaneMessages } from '../../../words/load-lanes.ts';
import { useActions, useApp, useScreen, useShell } from '../../base/context.ts';
import { runUnder } from '../../base/compare-rules.ts';
import { useComparedChoices } from '../../base/controls.ts';
import { ToolIcon } from '../../base/icons/icons.tsx';
import { useEverySystem } from '../../base/systems.ts';
import { headlineOf, systemNames } from './headline.ts';

/** With the one on screen. */
const MOST = 3;

const statesOf = (apps: readonly App[]) => apps.map(({ store }) => store.getState());

export function Head(props: {
  readonly says: LaneMessages;
  readonly differ: Differing;
  readonly children: ReactNode;
}) {
  const { says, differ, children } = props;
  const actions = useActions();
  const shell = useShell();
  const { app } = shell;
  const choices = useComparedChoices();
  const lanes = useApp((state) => state.lanes);
  const told = useScreen((state) => state.told);
  // A clicker steps through the events of the first system.
  const first = useEverySystem((apps) => systemNames(shell, statesOf(apps))[0]);
  // A difference is due to the mode only if interventions and delays are the same.
  const comparable = !differ.hands && !differ.seeds;
  const headline = useEverySystem((apps) =>
    comparable ? headlineOf(shell, says, statesOf(apps)) : null,
  );
  const add = () => {
    const here = app.store.getState();
    const beside = statesOf(app.lanes());
    const shown = [here, ...beside].map((state) => optionInForce(choices, state));
    const option = choices.options.find((each) => !shown.includes(each)) ?? choices.options.at(-1)!;
    actions.compare([...beside, runUnder(here, choices, option)]);
  };
  const isHeadline = told === null && headline !== null;
  return (
    <header className="lanes-head">
      <h1 id="lanes-title">{says.title}</h1>
      <p className="lanes-lead" data-headline={isHeadline ? '' : undefined}>
        {told === null ? (headline ?? says.means(differ)) : `${first}: ${told}`}
      </p>
      {children}
      {lanes.length + 1 < MOST && (
        <button type="button" className="button quiet only-wide" onClick={add}>
          {says.add}
        </button>
      )}
      <button
        type="button"
        className="button quiet lanes-close"
        aria-label={says.close}
        onClick={() => actions.compare([])}
      >
        <ToolIcon kind="close" />
        <span className="only-wide">{says.close}</span>
      </button>
    </header>
  );
}
