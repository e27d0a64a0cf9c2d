/** Which way to pay the signs, the phones and the bill are about. */
import { useId, useMemo } from 'react';
import { lookedAt } from '../../../store/run/looked.ts';
import { waysIn } from '../../../store/run/wallet-rules.ts';
import { useBillWords } from '../../base/bill.ts';
import { useActions, useApp } from '../../base/context.ts';

export function Ways() {
  const says = useBillWords();
  const { lookAt } = useActions();
  const scenario = useApp((state) => state.scenario);
  const ways = useMemo(() => waysIn(scenario), [scenario]);
  const shown = lookedAt(scenario).service;
  const name = useId();
  return (
    says && (
      <div className="rule-parts ways" role="radiogroup" aria-label={says.ways.ask}>
        {ways.map(({ service, key, way }) => (
          <label key={service} data-checked={service === shown}>
            <input
              type="radio"
              name={name}
              checked={service === shown}
              onChange={() => lookAt({ service, key })}
            />
            {says.ways[way]}
          </label>
        ))}
      </div>
    )
  );
}
