/** What floats over the map: the legend's button, and which of the data the signs show. */
import { useCallback, useRef, useState } from 'react';
import type { Scenario } from '../../../engine/index.ts';
import { keptBy, lookedAt, sights } from '../../../store/run/looked.ts';
import type { WordsLanguage } from '../../../words/load.ts';
import { useActions, useApp, useWords } from '../../base/context.ts';
import { useLate } from '../../base/late.ts';
import './map-notes.css';

async function loadLegend(language: WordsLanguage) {
  const { Legend, loadLegendWords } = await import('./legend.tsx');
  return { Legend, says: await loadLegendWords(language) };
}

export function LegendButton() {
  const words = useWords();
  const { cannotOpen } = useActions();
  const button = useRef<HTMLButtonElement>(null);
  const [isOpen, setOpen] = useState(false);
  const onMissing = useCallback(() => {
    setOpen(false);
    cannotOpen();
  }, [cannotOpen]);
  const part = useLate(isOpen ? loadLegend : null, onMissing);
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

/** How many keys the checker judges along with the one on the signs; banks' signs name their accounts. */
function keysJudged(scenario: Scenario): number {
  const looked = lookedAt(scenario);
  if (looked.isFlow || looked.addsUp) return 1;
  const services =
    sights(scenario).length > 1 ? [looked.settings] : Object.values(scenario.services);
  return services.flatMap((one) =>
    Object.keys(one.initial).filter((key) => keptBy(one, key) === looked.kept),
  ).length;
}

const loadSum = () => import('./traffic.tsx');

/** Signs have room for one key: where more are judged, the map says so. */
export function SignsNote({ short }: { readonly short: boolean }) {
  const { map } = useWords();
  const scenario = useApp((state) => state.scenario);
  const of = keysJudged(scenario);
  const sum = useLate(lookedAt(scenario).addsUp ? loadSum : null);
  if (sum && lookedAt(scenario).addsUp) return <sum.SumNote />;
  if (of < 2) return null;
  const { kept, key } = lookedAt(scenario);
  const about = {
    of,
    wallets: kept === 'rupees',
    phones: scenario.clients.some((client) => client.key === key && !client.workload),
  };
  return (
    <p className="signs-note" data-map-overlay="">
      {short ? map.signsShowShort(about) : map.signsShow(about)}
    </p>
  );
}
