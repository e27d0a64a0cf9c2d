/**
 * The Safeguards tab. It lists the current mode's safeguards, and shows how the run would turn out
 * if each one were switched off.
 */
import { useEffect, useMemo, useState } from 'react';
import { safeguardsOfRun, compareByHarmPrevented } from '../../../engine/internal.ts';
import { currentMode, isConsensusMode, mainServiceOf } from '../../../app/run/main-service.ts';
import { SAFEGUARD_NAMES } from '../../../ui/text/safeguard-names.ts';
import { useApp, useMessages, useShell } from '../../../ui/kit/context.ts';
import { usePanelChunk } from '../../../ui/kit/lazy.ts';
import { ReplayProgress } from '../replay-progress.tsx';
import { useReplays } from '../use-replays.ts';
import { SafeguardCard } from './card.tsx';
import { RaftRuleLinks } from './raft-runs.tsx';
import { currentOutcomeText } from './sentences.ts';
import { loadSafeguardMessages } from './text/load.ts';
import { appsThatOpenedSafeguards } from './slot.tsx';
import './safeguards.css';

export function SafeguardsTab() {
  const text = usePanelChunk(loadSafeguardMessages);
  const words = useMessages();
  const run = useApp((state) => state.run);
  const service = useApp(({ scenario }) => mainServiceOf(scenario).id);
  const mode = useApp(({ summary }) => summary.switchedMode ?? undefined);
  const scope = { service, mode };
  // Derive the safeguards from `run`, not from the store's `scenario`. After a change, `scenario`
  // is out of date until the run has been replayed.
  const safeguards = useMemo(() => safeguardsOfRun(run, { service, mode }), [run, service, mode]);
  const { rows, ...status } = useReplays('safeguards', { run, ...scope });
  const measured = rows.filter((row) => row !== undefined);

  // Sort the safeguards that prevented harm to the top. Stop reordering once the user hovers over
  // or focuses the list, so that no card moves under the pointer.
  const { app } = useShell();
  const { store } = app;
  useEffect(() => void appsThatOpenedSafeguards.add(app), [app]);
  const [order, setOrder] = useState<readonly unknown[]>([store.getState().summary.safeguard?.id]);
  const [isHeld, setHeld] = useState(false);
  const hold = (): void => setHeld(true);
  const mattered = measured
    .filter(({ harms }) => harms.length > 0)
    .toSorted(compareByHarmPrevented);
  const [worst] = mattered;
  const leastFirst = mattered.map(({ id }) => id).toReversed();
  if (worst && status.progress === 1 && !isHeld && leastFirst.join() !== order.join())
    setOrder(leastFirst);
  const isRaft = useApp((state) => isConsensusMode(currentMode(state)));

  if (!text) return null;
  return (
    <>
      <p className="safeguards-now">
        {measured[0] ? currentOutcomeText(words, text, measured[0].now) : '…'}{' '}
        <span>
          {worst && status.progress === 1 && text.mostHarm({ name: SAFEGUARD_NAMES[worst.id] })}
        </span>
      </p>
      <ReplayProgress {...status} />
      {isRaft && <RaftRuleLinks text={text} />}
      <ul
        className="safeguards"
        onPointerOver={hold}
        onFocusCapture={hold}
        aria-busy={status.progress < 1 && !status.hasFailed}
      >
        {safeguards
          .toSorted((a, b) => order.indexOf(b.id) - order.indexOf(a.id))
          .map((safeguard) => (
            <SafeguardCard
              key={safeguard.id}
              text={text}
              scope={scope}
              safeguard={safeguard}
              row={measured.find(({ id }) => id === safeguard.id)}
            />
          ))}
      </ul>
    </>
  );
}
