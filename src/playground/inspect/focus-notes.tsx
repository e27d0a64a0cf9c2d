/**
 * A scenario can have several services or kinds of data. These notes say which of them a panel's
 * metrics cover.
 */
import { displayedDataOf, focusOptions } from '../../app/run/focus.ts';
import { FOCUS_LABELS } from '../../ui/text/datatypes/focus-labels.ts';
import { useApp, useShell } from '../../ui/kit/context.ts';

/**
 * Shows which key a panel's metrics cover. Renders nothing if the scenario has only one to choose
 * from.
 */
export function DisplayedKeyNote() {
  const { language } = useShell();
  const { keyCaption, keyNames } = FOCUS_LABELS[language];
  const key = useApp(({ scenario }) =>
    focusOptions(scenario).length > 1 ? displayedDataOf(scenario).key : null,
  );
  return key === null ? null : <p className="second">{keyCaption(keyNames[key] ?? key)}</p>;
}

/** Tells the user that a panel's metrics cover the whole system, and not just the displayed key. */
export function AllServicesNote() {
  const { language } = useShell();
  const isOne = useApp(({ scenario }) => focusOptions(scenario).length < 2);
  return isOne ? null : <p className="second">{FOCUS_LABELS[language].systemCaption}</p>;
}
