import { useStore } from 'zustand';
import { HOURS_A_YEAR, familyStatusOf } from '../../model.ts';
import type { DecideMessages } from '../text/decide/en.ts';
import { layoutChangeText } from '../../reports/decision/layout-change.ts';
import { hoursSource } from '../../reports/decision/text.ts';
import type { MeasuredGrid } from '../../reports/decision/text.ts';
import { draft } from './state/draft.ts';
import { DerivedHours } from './derived-hours.tsx';
import { DecisionField } from './number-field.tsx';

export function LayoutChangeSection(props: {
  readonly text: DecideMessages;
  readonly results: MeasuredGrid;
}) {
  const { text, results } = props;
  const hours = useStore(draft.store, ({ file }) => file.hours);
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
        <DecisionField
          label={text.extra.lostHours}
          hint={hoursSource(text, hours, 'siteLost')}
          unit="h"
          value={hours.siteLost}
          range={[0, HOURS_A_YEAR]}
          onChange={(siteLost) => draft.edit({ hours: { ...hours, siteLost } })}
        />
      )}
      {isPriced && <DerivedHours text={text} />}
    </section>
  );
}
