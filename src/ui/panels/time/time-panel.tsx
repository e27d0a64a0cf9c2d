/** The timeline, opened: the moment, what happened when, and the futures. Read while the run goes on. */
import { useMemo, useState } from 'react';
import { useShallow } from 'zustand/shallow';
import { futuresOf } from '../../../store/run/futures.ts';
import { ruleNow } from '../../../store/run/main-service.ts';
import { exactMoment, moment, wholeSeconds } from '../../../words/format.ts';
import { Panel } from '../../base/panel/panel.tsx';
import { useActions, useApp, useWords } from '../../base/context.ts';
import { usePanelPart } from '../../base/late.ts';
import { Compared } from './comparison.tsx';
import { Futures } from './futures.tsx';
import { HandsDone } from './hands-done.tsx';
import { TimeWords, loadCatalogues, useTimeTongue, useTongue } from '../../told/time-kit.ts';
import type { Catalogues } from '../../told/time-kit.ts';
import { actedAt, evenScale, foldedScale, spanOf } from './scale.ts';
import type { Scale } from './scale.ts';
import { TimeSlider } from './slider.tsx';
import { StepRows } from './step-rows.tsx';
import { useTold } from './use-told.ts';
import './timeline.css';

export function TimePanel() {
  const catalogues = usePanelPart(loadCatalogues);
  return catalogues && <Worded catalogues={catalogues} />;
}

function Worded({ catalogues }: { readonly catalogues: Catalogues }) {
  return (
    <TimeWords value={useTongue(catalogues)}>
      <Timeline />
    </TimeWords>
  );
}

function Timeline() {
  const { says } = useTimeTongue();
  const [run, frontier, branches] = useApp(
    useShallow((state) => [state.run, state.frontier, state.branches]),
  );
  const futures = useMemo(() => futuresOf(run, frontier, branches), [run, frontier, branches]);
  const span = spanOf(Math.max(...futures.map(({ until }) => until)));
  const moments = useApp(useShallow(actedAt));
  const [folding, setFolding] = useState(true);
  const folded = useMemo(() => foldedScale(span, moments), [span, moments]);
  const even = useMemo(() => evenScale(span), [span]);
  const scale = folding && moments.length > 0 ? folded : even;
  return (
    <Panel title={says.title}>
      <Now />
      <div className="time-picture">
        <TimeSlider says={says} scale={scale} className="time-tall" />
        <Ticks scale={scale} />
        {moments.length > 0 && (
          <label className="time-folding">
            <input
              type="checkbox"
              checked={folding}
              onChange={({ target }) => setFolding(target.checked)}
            />
            {says.fold}
          </label>
        )}
        <StepRows scale={scale} />
        <Futures futures={futures} scale={scale} />
      </div>
      <Compared futures={futures} />
      <HandsDone />
    </Panel>
  );
}

function Ticks({ scale: { ticks } }: { readonly scale: Scale }) {
  const whole = ticks.every(({ time }) => time % 1_000_000 === 0);
  return (
    <div className="time-ticks" aria-hidden="true">
      {ticks.map(({ x, time }) => (
        <span
          key={time}
          data-end={x === 0 ? 'first' : x === 100 ? 'last' : undefined}
          style={{ left: `${x}%` }}
        >
          {whole ? wholeSeconds(time) : moment(time)}
        </span>
      ))}
    </div>
  );
}

/** The moment on screen, what happened at it, and the way back to where somebody came from. */
function Now() {
  const tongue = useTimeTongue();
  const { says } = tongue;
  const { look } = useActions();
  const words = useWords();
  const told = useTold(tongue);
  const [playhead, frontier, cameFrom, first] = useApp(
    useShallow((state) => [
      state.playhead,
      state.frontier,
      state.cameFrom,
      state.lanes.length > 0 ? ruleNow(state) : null,
    ]),
  );
  return (
    <div className="time-now">
      {first !== null && <p>{says.ofFirst({ rule: words.rules[first].term })}</p>}
      <b>{exactMoment(playhead)}</b>
      {cameFrom !== null && cameFrom > playhead && (
        <button type="button" className="link" onClick={() => look(cameFrom)}>
          {says.returnTo({ at: cameFrom })}
        </button>
      )}
      <output>
        <span className="sr-only">{exactMoment(playhead)} </span>
        {told ?? (playhead < frontier ? says.past : says.edge)}
      </output>
    </div>
  );
}
