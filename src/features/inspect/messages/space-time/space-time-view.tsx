import { useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/shallow';
import type { ReactNode } from 'react';
import type { MessageClass } from '../../../../engine/internal.ts';
import { SPAN_MAX, SPAN_MIN, lastScene, diagramStoreOf } from './diagram-store.ts';
import type { DiagramStore } from './diagram-store.ts';
import { loadInside } from '../../../../i18n/inspector/load.ts';
import { loadSpaceTime } from './text/load.ts';
import type { Language } from '../../../../i18n/load.ts';
import { focusOf } from '../../../../app/run/focus.ts';
import { placesOf } from '../../../../wording/places.ts';
import { slotsOf } from '../../../../wording/slots.ts';
import { FocusNote } from '../../focus-notes.tsx';
import { useApp, useShell, useMessages } from '../../../../kit/context.ts';
import { usePanelChunk } from '../../../../kit/lazy.ts';
import { linkTerms } from '../../../../kit/terms.tsx';
import { QuietButton, ToggleButton } from '../../../../kit/buttons.tsx';
import { Select } from '../../../../kit/inputs.tsx';
import { Save } from './save.tsx';
import { DiagramViewport, useDiagramPanZoom } from './viewport.tsx';
import { MarkTable } from './table.tsx';
import { SelectedMarkDetails } from './selection-details.tsx';
import { endName } from './text-context.ts';
import type { ControlProps, DiagramProps, DiagramTextContext } from './text-context.ts';
import './space-time.css';

const loadWords = async (language: Language) => {
  const [inspectorText, text] = await Promise.all([loadInside(language), loadSpaceTime(language)]);
  return { inside: inspectorText, text };
};

export function SpaceTimeView() {
  const loaded = usePanelChunk(loadWords);
  return loaded && <SpaceTime {...loaded} />;
}

function SpaceTime({ inside: inspectorText, text }: Awaited<ReturnType<typeof loadWords>>) {
  const words = useMessages();
  const { app } = useShell();
  const scenario = useApp((state) => state.scenario);
  const diagramStore = diagramStoreOf(app);
  useEffect(() => diagramStore.open(), [diagramStore]);
  const [diagram, reached, failed] = useStore(
    diagramStore.store,
    useShallow((state) => [state.diagram, state.simulatedUntil, state.failed]),
  );
  const context = useMemo(
    (): DiagramTextContext => ({
      words,
      inspectorText,
      text,
      scenario,
      places: placesOf(words, scenario),
    }),
    [words, inspectorText, text, scenario],
  );
  const [wide, setWide] = useState(false);
  const enlarge = (large: boolean): void => {
    setWide(large);
    // Dismiss any notice, since on a phone it would cover the enlarged panel's title and close button.
    if (large) app.actions.dismissNotice();
  };
  const [asTable, setAsTable] = useState(false);
  return (
    <div className="space-time" data-wide={wide || undefined}>
      <div className="st-main">
        <p className="second st-means">{linkTerms(text.means)}</p>
        <FocusNote />
        <Tools textContext={context} diagramStore={diagramStore} isWide={wide} onWide={enlarge}>
          <ToggleButton aria-pressed={asTable} onClick={() => setAsTable(!asTable)}>
            {text.table}
          </ToggleButton>
        </Tools>
        {failed && <p role="alert">{text.failed}</p>}
        {reached !== null && <p className="second">{text.reading({ replayedUntil: reached })}</p>}
        {diagram && !asTable && (
          <DiagramViewport
            textContext={context}
            diagramStore={diagramStore}
            diagram={diagram}
            isWide={wide}
          />
        )}
        {diagram && asTable && (
          <MarkTable textContext={context} diagramStore={diagramStore} diagram={diagram} />
        )}
        {diagram && (
          <IdleHint textContext={context} diagramStore={diagramStore} diagram={diagram} />
        )}
        {diagram && <LeftOutLine textContext={context} diagram={diagram} />}
      </div>
      <div className="st-aside">
        <SelectedMarkDetails textContext={context} diagramStore={diagramStore} diagram={diagram} />
        <Filters textContext={context} diagramStore={diagramStore} />
        {diagram && <Save textContext={context} diagram={diagram} />}
      </div>
    </div>
  );
}

function Tools(props: {
  readonly textContext: DiagramTextContext;
  readonly diagramStore: DiagramStore;
  readonly isWide: boolean;
  readonly onWide: (wide: boolean) => void;
  readonly children: ReactNode;
}) {
  const { text } = props.textContext;
  const { diagramStore, isWide } = props;
  const [span, end] = useStore(
    diagramStore.store,
    useShallow((state) => [state.visibleDuration, state.endTime]),
  );
  const { onZoom } = useDiagramPanZoom(diagramStore, null);
  return (
    <div className="st-tools">
      <ToggleButton
        aria-label={text.farther}
        disabled={span * 2 > SPAN_MAX}
        onClick={() => onZoom(0.5)}
      >
        −
      </ToggleButton>
      <ToggleButton
        aria-label={text.nearer}
        disabled={span / 2 < SPAN_MIN}
        onClick={() => onZoom(2)}
      >
        +
      </ToggleButton>
      <ToggleButton aria-pressed={end === null} onClick={() => diagramStore.set({ endTime: null })}>
        {text.follow}
      </ToggleButton>
      <ToggleButton aria-pressed={isWide} onClick={() => props.onWide(!isWide)}>
        {text.wide}
      </ToggleButton>
      {props.children}
    </div>
  );
}

const KINDS: readonly MessageClass[] = ['request', 'copy', 'answer', 'vote', 'repair', 'beat'];

function Filters({ textContext, diagramStore }: ControlProps) {
  const { text, scenario } = textContext;
  const [kinds, line, folded, operation] = useStore(
    diagramStore.store,
    useShallow((state) => [
      state.messageClasses,
      state.onlyEndpoint,
      state.hidesRepeats,
      state.onlyOperation,
    ]),
  );
  const clientIndices = useStore(
    diagramStore.store,
    (state) => state.diagram?.filter.clientIndices,
  );
  const toggle = (kind: MessageClass) => {
    const next = kinds.includes(kind) ? kinds.filter((one) => one !== kind) : [...kinds, kind];
    diagramStore.set({ messageClasses: KINDS.filter((one) => next.includes(one)) });
  };
  const ends = [
    ...slotsOf(scenario, focusOf(scenario).service),
    ...(clientIndices ?? []).map((client) => -1 - client),
  ];
  return (
    <fieldset className="st-filters">
      <legend>{text.show}</legend>
      {KINDS.map((kind) => (
        <ToggleButton key={kind} aria-pressed={kinds.includes(kind)} onClick={() => toggle(kind)}>
          {text.kinds[kind]}
        </ToggleButton>
      ))}
      <ToggleButton
        aria-pressed={folded}
        onClick={() => diagramStore.set({ hidesRepeats: !folded })}
      >
        {text.fold}
      </ToggleButton>
      <label>
        <span className="sr-only">{text.line}</span>
        <Select<number | ''>
          value={line ?? ''}
          options={[
            ['', text.everybody],
            ...ends.map((end) => [end, endName(textContext, end)] as const),
          ]}
          onChange={(end) => diagramStore.set({ onlyEndpoint: end === '' ? null : end })}
        />
      </label>
      {operation !== 0 && (
        <QuietButton onClick={() => diagramStore.set({ onlyOperation: 0 })}>
          {text.whole}
        </QuietButton>
      )}
    </fieldset>
  );
}

/** Shows a "no new events" hint when the diagram follows playback but has nothing new to draw. */
function IdleHint(props: ControlProps & DiagramProps) {
  const { until } = props.diagram.filter;
  const follows = useStore(props.diagramStore.store, ({ endTime }) => endTime === null);
  const still = useApp((state) => lastScene(state) === until);
  return follows && still && <p className="second">{props.textContext.text.since}</p>;
}

function LeftOutLine({ textContext, diagram }: DiagramProps) {
  const { leftOut: text } = textContext.text;
  const { leftOut } = diagram;
  const kinds = ['hiddenClients', 'hiddenKinds', 'repeats', 'overLimit'] as const;
  const sentences = kinds.flatMap((kind) =>
    leftOut[kind] === 0 ? [] : [text[kind]({ messageCount: leftOut[kind] })],
  );
  return <p className="second st-left-out">{sentences.join(' ')}</p>;
}
