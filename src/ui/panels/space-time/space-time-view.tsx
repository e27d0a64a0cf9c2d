/** The space-time diagram of the run on screen, with its controls, its table and what is chosen in it. */
import { useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/shallow';
import type { MessageClass } from '../../../engine/index.ts';
import { SPAN_MAX, SPAN_MIN, lastScene, weaveOf } from '../../../store/jobs/weaving.ts';
import type { Weave, Woven } from '../../../store/jobs/weaving.ts';
import { loadInside } from '../../../words/load-inside.ts';
import { loadSpaceTime } from '../../../words/load-space-time.ts';
import type { WordsLanguage } from '../../../words/load.ts';
import { lookedAt } from '../../../store/run/looked.ts';
import { placesOf } from '../../told/places.ts';
import { slotsOf } from '../../told/slots.ts';
import { AboutSight } from '../sight-told.tsx';
import { useApp, useShell, useWords } from '../../base/context.ts';
import { usePanelPart } from '../../base/late.ts';
import { linkTerms } from '../../base/terms.tsx';
import { Save } from './save.tsx';
import { Stage, useMoves } from './stage.tsx';
import { MarkTable } from './table.tsx';
import { ToldPart } from './told.tsx';
import { endName } from './tongue.ts';
import type { Tongue } from './tongue.ts';
import './space-time.css';

const loadWords = async (language: WordsLanguage) => {
  const [inside, says] = await Promise.all([loadInside(language), loadSpaceTime(language)]);
  return { inside, says };
};

export function SpaceTimeView() {
  const loaded = usePanelPart(loadWords);
  return loaded && <SpaceTime {...loaded} />;
}

function SpaceTime({ inside, says }: Awaited<ReturnType<typeof loadWords>>) {
  const words = useWords();
  const { app } = useShell();
  const scenario = useApp((state) => state.scenario);
  const weave = weaveOf(app);
  useEffect(() => weave.open(), [weave]);
  const [woven, reached, failed] = useStore(
    weave.store,
    useShallow((state) => [state.woven, state.reached, state.failed]),
  );
  const tongue = useMemo(
    (): Tongue => ({ words, inside, says, scenario, places: placesOf(words, scenario) }),
    [words, inside, says, scenario],
  );
  const [wide, setWide] = useState(false);
  const enlarge = (large: boolean): void => {
    setWide(large);
    // On a phone a notice would cover the panel's title and its way out.
    if (large) app.actions.dismissNotice();
  };
  const [asTable, setAsTable] = useState(false);
  return (
    <div className="space-time" data-wide={wide || undefined}>
      <div className="st-main">
        <p className="second st-means">{linkTerms(says.means)}</p>
        <AboutSight />
        <Tools tongue={tongue} weave={weave} wide={wide} onWide={enlarge}>
          <button
            type="button"
            className="toggle"
            aria-pressed={asTable}
            onClick={() => setAsTable(!asTable)}
          >
            {says.table}
          </button>
        </Tools>
        {failed && <p role="alert">{says.failed}</p>}
        {reached !== null && <p className="second">{says.reading({ at: reached })}</p>}
        {woven && !asTable && <Stage tongue={tongue} weave={weave} woven={woven} wide={wide} />}
        {woven && asTable && <MarkTable tongue={tongue} weave={weave} woven={woven} />}
        {woven && <Since tongue={tongue} weave={weave} woven={woven} />}
        {woven && <LeftOutLine tongue={tongue} woven={woven} />}
      </div>
      <div className="st-aside">
        <ToldPart tongue={tongue} weave={weave} woven={woven} />
        <Filters tongue={tongue} weave={weave} />
        {woven && <Save tongue={tongue} woven={woven} />}
      </div>
    </div>
  );
}

function Tools(props: {
  readonly tongue: Tongue;
  readonly weave: Weave;
  readonly wide: boolean;
  readonly onWide: (wide: boolean) => void;
  readonly children: React.ReactNode;
}) {
  const { says } = props.tongue;
  const { weave, wide } = props;
  const [span, end] = useStore(
    weave.store,
    useShallow((state) => [state.span, state.end]),
  );
  const { onZoom } = useMoves(weave, null);
  return (
    <div className="st-tools">
      <button
        type="button"
        className="toggle"
        aria-label={says.farther}
        disabled={span * 2 > SPAN_MAX}
        onClick={() => onZoom(0.5)}
      >
        −
      </button>
      <button
        type="button"
        className="toggle"
        aria-label={says.nearer}
        disabled={span / 2 < SPAN_MIN}
        onClick={() => onZoom(2)}
      >
        +
      </button>
      <button
        type="button"
        className="toggle"
        aria-pressed={end === null}
        onClick={() => weave.set({ end: null })}
      >
        {says.follow}
      </button>
      <button
        type="button"
        className="toggle"
        aria-pressed={wide}
        onClick={() => props.onWide(!wide)}
      >
        {says.wide}
      </button>
      {props.children}
    </div>
  );
}

const KINDS: readonly MessageClass[] = ['request', 'copy', 'answer', 'vote', 'repair', 'beat'];

function Filters({ tongue, weave }: { readonly tongue: Tongue; readonly weave: Weave }) {
  const { says, scenario } = tongue;
  const [kinds, line, folded, operation] = useStore(
    weave.store,
    useShallow((state) => [state.kinds, state.line, state.folded, state.operation]),
  );
  const people = useStore(weave.store, (state) => state.woven?.sight.people);
  const toggle = (kind: MessageClass) => {
    const next = kinds.includes(kind) ? kinds.filter((one) => one !== kind) : [...kinds, kind];
    weave.set({ kinds: KINDS.filter((one) => next.includes(one)) });
  };
  const ends = [
    ...slotsOf(scenario, lookedAt(scenario).service),
    ...(people ?? []).map((client) => -1 - client),
  ];
  return (
    <fieldset className="st-filters">
      <legend>{says.show}</legend>
      {KINDS.map((kind) => (
        <button
          key={kind}
          type="button"
          className="toggle"
          aria-pressed={kinds.includes(kind)}
          onClick={() => toggle(kind)}
        >
          {says.kinds[kind]}
        </button>
      ))}
      <button
        type="button"
        className="toggle"
        aria-pressed={folded}
        onClick={() => weave.set({ folded: !folded })}
      >
        {says.fold}
      </button>
      <label>
        <span className="sr-only">{says.line}</span>
        <select
          value={line ?? ''}
          onChange={(event) =>
            weave.set({ line: event.target.value === '' ? null : Number(event.target.value) })
          }
        >
          <option value="">{says.everybody}</option>
          {ends.map((end) => (
            <option key={end} value={end}>
              {endName(tongue, end)}
            </option>
          ))}
        </select>
      </label>
      {operation !== 0 && (
        <button type="button" className="button quiet" onClick={() => weave.set({ operation: 0 })}>
          {says.whole}
        </button>
      )}
    </fieldset>
  );
}

/** Says why a picture that follows the run stands still. */
function Since(props: { readonly tongue: Tongue; readonly weave: Weave; readonly woven: Woven }) {
  const { until } = props.woven.sight;
  const follows = useStore(props.weave.store, ({ end }) => end === null);
  const still = useApp((state) => lastScene(state) === until);
  return follows && still && <p className="second">{props.tongue.says.since}</p>;
}

/** What the picture does not draw, and how many. */
function LeftOutLine({ tongue, woven }: { readonly tongue: Tongue; readonly woven: Woven }) {
  const { leftOut: says } = tongue.says;
  const { leftOut } = woven;
  const kinds = ['people', 'kinds', 'folded', 'many'] as const;
  const told = kinds.flatMap((kind) =>
    leftOut[kind] === 0 ? [] : [says[kind]({ n: leftOut[kind] })],
  );
  return <p className="second st-left-out">{told.join(' ')}</p>;
}
