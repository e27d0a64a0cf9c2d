import { useStore } from 'zustand';
import { HOURS_A_YEAR, familyStatusOf } from '../../model.ts';
import type { DecideMessages } from '../text/decide/en.ts';
import { layoutChangeText } from '../../reports/decision/layout-change.ts';
import { hoursSourceLabel } from '../../reports/decision/text.ts';
import type { MeasuredGrid } from '../../reports/decision/text.ts';
import { decisionDraft } from './state/draft.ts';
import { ScaledFailureHours } from './derived-hours.tsx';
import { DecisionNumberField } from './number-field.tsx';

export function LayoutChangeSection(props: {
  readonly text: DecideMessages;
  readonly results: MeasuredGrid;
}) {
  const { text, results } = props;
  const hours = useStore(decisionDraft.store, ({ file }) => file.hours);
  const extra = layoutChangeText(text, results);
  const isPriced =
    familyStatusOf(results.recommendation.chosen?.survival ?? [], 'site') === 'missed';
  if (!extra && !isPriced) return null;
  return (
    <section className="decide-extra" aria-label={text.extra.title}>
      <h3>{text.extra.title}</h3>
      {extra && <p>{extra.result}</p>}
      {extra && <p className="second">{extra.note}</p>}
      {/*
       * Keep this field mounted while the change is measured again, so that it does not lose the
       * focus as the user types.
       */}
      {isPriced && (
        <DecisionNumberField
          label={text.extra.lostHours}
          hint={hoursSourceLabel(text, hours, 'siteLost')}
          unit="h"
          value={hours.siteLost}
          range={[0, HOURS_A_YEAR]}
          onChange={(siteLost) => decisionDraft.edit({ hours: { ...hours, siteLost } })}
        />
      )}
      {isPriced && <ScaledFailureHours text={text} />}
    </section>
  );
}
