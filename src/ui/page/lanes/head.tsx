/** Above the systems: what they cost beside each other, else what one does here; and the way back to one. */
import type { ReactNode } from 'react';
import { MODES, ruleNow } from '../../../store/run/main-service.ts';
import { switched } from '../../../store/run/tuning.ts';
import type { Differing, LaneMessages } from '../../../words/load-lanes.ts';
import { useActions, useApp, useScreen, useShell, useWords } from '../../base/context.ts';
import { ToolIcon } from '../../base/icons/icons.tsx';
import { useEverySystem } from '../../base/systems.ts';
import { priceText } from './price.ts';
import { shortRule } from './rule-name.tsx';

/** With the one on screen. */
const MOST = 3;

/** Whose story is told step by step: by its rule, or by its place where another has the same rule. */
function useFirstName(says: LaneMessages): string {
  const words = useWords();
  const mode = useApp(ruleNow);
  const isAlone = useEverySystem(
    (apps) => apps.filter(({ store }) => ruleNow(store.getState()) === mode).length === 1,
  );
  return isAlone ? shortRule(words, mode) : `${says.turn} 1`;
}

/** Only of the same hands and the same weather is the difference the rule's. */
function usePrice(says: LaneMessages, { hands, seeds }: Differing): string | null {
  return useEverySystem((apps) =>
    hands || seeds
      ? null
      : priceText(
          says,
          apps.map(({ store }) => store.getState()),
        ),
  );
}

export function Head(props: {
  readonly says: LaneMessages;
  readonly differ: Differing;
  readonly children: ReactNode;
}) {
  const { says, differ, children } = props;
  const actions = useActions();
  const { app, own } = useShell();
  const lanes = useApp((state) => state.lanes);
  const told = useScreen((state) => state.told);
  const first = useFirstName(says);
  const dearer = usePrice(says, differ);
  // The price is that of agreeing, which such systems all pay.
  const price = own ? null : dearer;
  const add = () => {
    const { run, parked, scenario } = app.store.getState();
    const beside = app.lanes().map(({ store }) => store.getState());
    const shown = [app.store.getState(), ...beside].map(ruleNow);
    const mode = MODES.find((each) => !shown.includes(each)) ?? 'tunable';
    actions.compare([...beside, switched(run, mode, parked, scenario.shown)]);
  };
  const isPrice = told === null && price !== null;
  return (
    <header className="lanes-head">
      <h1 id="lanes-title">{says.title}</h1>
      <p className="lanes-lead" data-price={isPrice ? '' : undefined}>
        {told === null ? (price ?? says.means(differ)) : `${first}: ${told}`}
      </p>
      {children}
      {lanes.length + 1 < MOST && !own && (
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
