import { useStore } from 'zustand';
import { failureHoursListText } from '../../reports/decision/text.ts';
import type { DecideMessages } from '../text/decide/en.ts';
import { resolveDecision } from './state/decision-draft.ts';
import { decisionDraft } from './state/draft.ts';

/**
 * Shows the yearly hours of each failure after a change of layout. They are scaled from the hours
 * in the form, which were given for the earlier layout.
 */
export function ScaledFailureHours({ text }: { readonly text: DecideMessages }) {
  const file = useStore(decisionDraft.store, (state) => state.file);
  const resolved = file.hoursFor && resolveDecision(file);
  if (!resolved?.ok || !resolved.value.decision.hoursFor) return null;
  const { hours, hoursFor } = resolved.value.decision;
  return (
    <p className="second">
      {text.answers.hoursFor({
        siteCount: hoursFor.sites,
        hostingCount: hoursFor.sitesWithReplicas,
        hours: failureHoursListText(text, hours),
      })}
    </p>
  );
}
