import { useCallback, useRef, useState } from 'react';
import { focusOf } from '../../../store/run/focus.ts';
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
        aria-label={words.map.legend}
        title={words.map.legend}
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >
        <span aria-hidden="true">?</span>
      </button>
      {isOpen && part && (
        <part.Legend says={part.says} opener={button} onClose={() => setOpen(false)} />
      )}
    </>
  );
}

const loadSum = () => import('./traffic.tsx');

export function SignsNote() {
  const addsUp = useApp(({ scenario }) => focusOf(scenario).addsUp);
  const sum = useLazy(addsUp ? loadSum : null);
  return addsUp && sum && <sum.SumNote />;
}
