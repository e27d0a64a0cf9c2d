import { useCallback, useRef, useState } from 'react';
import type { Scenario } from '../../../engine/index.ts';
import { valueKindOfKey, focusOf, focusOptions } from '../../../store/run/focus.ts';
import { loadLegendWords } from '../../../i18n/catalogues.ts';
import type { Language } from '../../../i18n/load.ts';
import { useActions, useApp, useMessages } from '../../base/context.ts';
import { useLazy } from '../../base/lazy.ts';
import './map-notes.css';

async function loadLegend(language: Language) {
  const { Legend } = await import('./legend.tsx');
  return { Legend, says: await loadLegendWords(language) };
}

export function LegendButton() {
  const words = useMessages();
  const { cannotOpen } = useActions();
  const button = useRef<HTMLButtonElement>(null);
  const [isOpen, setOpen] = useState(false);
  const onMissing = useCallback(() => {
    setOpen(false);
    cannotOpen();
  }, [cannotOpen]);
  const part = useLazy(isOpen ? loadLegend : null, onMissing);
  return (
    <>
      <button
        ref={button}
        type="button"
        className="legend-button"
        data-map-overlay=""
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >
        <span>{words.map.legend}</span>
      </button>
      {isOpen && part && (
        <part.Legend says={part.says} opener={button} onClose={() => setOpen(false)} />
      )}
    </>
  );
}

/** Returns the total for the note "Map shows 1 of N keys". Returning 1 hides the note. */
function keysJudged(scenario: Scenario): number {
  const focus = focusOf(scenario);
  if (focus.isFlow || focus.addsUp) return 1;
  const services =
    focusOptions(scenario).length > 1 ? [focus.settings] : Object.values(scenario.services);
  return services.flatMap((one) =>
    Object.keys(one.initial).filter((key) => valueKindOfKey(one, key) === focus.kept),
  ).length;
}

const loadSum = () => import('./traffic.tsx');

export function SignsNote({ short }: { readonly short: boolean }) {
  const { map } = useMessages();
  const scenario = useApp((state) => state.scenario);
  const of = keysJudged(scenario);
  const sum = useLazy(focusOf(scenario).addsUp ? loadSum : null);
  if (sum && focusOf(scenario).addsUp) return <sum.SumNote />;
  if (of < 2) return null;
  const { kept: valueKind, key } = focusOf(scenario);
  const about = {
    of,
    wallets: valueKind === 'rupees',
    phones: scenario.clients.some((client) => client.key === key && !client.workload),
  };
  return (
    <p className="signs-note" data-map-overlay="">
      {short ? map.signsShowShort(about) : map.signsShow(about)}
    </p>
  );
}
