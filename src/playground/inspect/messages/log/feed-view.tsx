import { memo, useMemo, useState } from 'react';
import { useShallow } from 'zustand/shallow';
import type { EventLogLine } from '../../../../engine/internal.ts';
import type { EventLog } from '../../../../app/state/state.ts';
import { count, simTimeToMillis } from '../../../../ui/text/format.ts';
import type { InspectorMessages } from '../../../../ui/text/inspector/en/index.ts';
import { useActions, useApp, useMessages } from '../../../../ui/kit/context.ts';
import { linkGlossaryTerms } from '../../../../ui/kit/terms.tsx';
import { DisplayedKeyNote } from '../../focus-notes.tsx';
import { EventLogCategoryIcon } from './kind-icon.tsx';
import { logFilterForDisplayedKey } from '../focus-filter.ts';
import {
  EVENT_LOG_CATEGORIES,
  involvesHost,
  eventLogCategoryOf,
  displayedRepeatCount,
} from '../kinds.ts';
import type { EventLogCategory } from '../kinds.ts';
import type { EventLogTextContext } from '../../../../ui/wording/parts.ts';
import { createHostLookup } from '../../../../ui/wording/places.ts';
import { logEventSentence } from '../../../../ui/wording/sentence.ts';
import { LinkButton, ToggleButton } from '../../../../ui/kit/buttons.tsx';
import { Select } from '../../../../ui/kit/inputs.tsx';
import { loadInspectorMessages } from '../../../../ui/text/inspector/load.ts';
import { usePanelChunk } from '../../../../ui/kit/lazy.ts';
import './feed.css';

const EMPTY: EventLog = { firstSerial: 0, lines: [] };

export function EventLogView() {
  const inspectorText = usePanelChunk(loadInspectorMessages);
  return inspectorText && <Log inspectorText={inspectorText} />;
}

function Log({ inspectorText }: { readonly inspectorText: InspectorMessages }) {
  const words = useMessages();
  const [scenario, feed, playing] = useApp(
    useShallow((state) => [state.scenario, state.eventLog ?? EMPTY, state.playing]),
  );
  const places = useMemo(() => createHostLookup(words, scenario), [words, scenario]);
  const context = useMemo(
    (): EventLogTextContext => ({ words, inspectorText, scenario, places }),
    [words, inspectorText, scenario, places],
  );
  const [kinds, setKinds] = useState<ReadonlySet<EventLogCategory>>(new Set());
  const [host, setHost] = useState('');
  // `held` is a frozen copy of the log (`feed`). It is shown while the list is hovered or focused,
  // so that lines do not move when the user tries to click one.
  const [held, setHeld] = useState<EventLog | null>(null);
  const shown = playing && held ? held : feed;
  const about = useMemo(() => logFilterForDisplayedKey(scenario), [scenario]);
  const last = shown.lines.at(-1)?.serial ?? -1;
  const newer = feed.lines.filter((line) => line.serial > last).flatMap(about).length;
  const lines = shown.lines
    .flatMap(about)
    .filter((line) => kinds.size === 0 || kinds.has(eventLogCategoryOf(line)))
    .filter((line) => host === '' || involvesHost(line, host, places, scenario))
    .toReversed();
  const hold = () => {
    if (playing && !held) setHeld(feed);
  };
  const release = () => setHeld(null);
  return (
    <>
      <p className="second feed-means">{linkGlossaryTerms(inspectorText.feed.means)}</p>
      <DisplayedKeyNote />
      <Filters
        textContext={context}
        kinds={kinds}
        onKinds={setKinds}
        host={host}
        onHost={setHost}
      />
      <OnScreen textContext={context} newerCount={newer} onRelease={release} />
      {lines.length === 0 && (
        <p>
          {shown.lines.flatMap(about).length === 0
            ? inspectorText.feed.none
            : inspectorText.feed.noneOf}
        </p>
      )}
      {/* The list itself is not interactive; these handlers only freeze it while a line is hovered or focused. */}
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions */}
      <ol
        className="feed-lines"
        onPointerMove={(event) => event.pointerType === 'mouse' && hold()}
        onPointerLeave={release}
        onFocus={hold}
        onBlur={release}
      >
        {lines.map((line) => (
          <Line key={line.serial} line={line} textContext={context} onSeek={release} />
        ))}
      </ol>
      {shown.firstSerial > 0 && (
        <p className="second">{inspectorText.feed.letGo({ retainedCount: shown.lines.length })}</p>
      )}
    </>
  );
}

function Filters(props: {
  readonly textContext: EventLogTextContext;
  readonly kinds: ReadonlySet<EventLogCategory>;
  readonly onKinds: (kinds: ReadonlySet<EventLogCategory>) => void;
  readonly host: string;
  readonly onHost: (host: string) => void;
}) {
  const { kinds, textContext } = props;
  const { feed } = textContext.inspectorText;
  const places = textContext.scenario.hosts.map(
    ({ id }) => [id, textContext.places.hostName(id)] as const,
  );
  const toggle = (kind: EventLogCategory) => {
    const next = new Set(kinds);
    if (!next.delete(kind)) next.add(kind);
    props.onKinds(next.size === EVENT_LOG_CATEGORIES.length ? new Set() : next);
  };
  return (
    <fieldset className="feed-filters">
      <legend className="sr-only">{feed.show}</legend>
      {EVENT_LOG_CATEGORIES.map((kind) => (
        <ToggleButton key={kind} aria-pressed={kinds.has(kind)} onClick={() => toggle(kind)}>
          <EventLogCategoryIcon kind={kind} />
          {feed.kinds[kind]}
        </ToggleButton>
      ))}
      <label className="feed-place">
        <span className="sr-only">{feed.place}</span>
        <Select
          value={props.host}
          options={[['', feed.everywhere], ...places]}
          onChange={props.onHost}
        />
      </label>
    </fieldset>
  );
}

function OnScreen({
  textContext,
  newerCount,
  onRelease,
}: {
  readonly textContext: EventLogTextContext;
  readonly newerCount: number;
  readonly onRelease: () => void;
}) {
  const actions = useActions();
  const [playhead, cameFrom] = useApp(
    useShallow((state) => [state.playhead, state.playheadBeforeRewind]),
  );
  const { feed } = textContext.inspectorText;
  return (
    <div className="feed-now">
      <span>
        {feed.onScreen} <b>{simTimeToMillis(playhead)}</b>
      </span>
      {newerCount > 0 && (
        <LinkButton onClick={onRelease}>{feed.newer({ eventCount: newerCount })}</LinkButton>
      )}
      {cameFrom !== null && cameFrom > playhead && (
        <LinkButton onClick={() => actions.seekAndPause(cameFrom)}>
          {feed.backTo({ time: cameFrom })}
        </LinkButton>
      )}
    </div>
  );
}

/**
 * Renders one line of the log. It is memoised, and unchanged events keep their identity, so only
 * new lines are rendered.
 */
const Line = memo(function FeedLine({
  line,
  textContext,
  onSeek,
}: {
  readonly line: EventLogLine;
  readonly textContext: EventLogTextContext;
  readonly onSeek: () => void;
}) {
  const actions = useActions();
  const { feed } = textContext.inspectorText;
  const kind = eventLogCategoryOf(line);
  const repeats = displayedRepeatCount(line);
  return (
    <li className={`feed-line feed-${kind} feed-is-${line.event.kind}`}>
      <button
        type="button"
        onClick={() => {
          actions.seekAndPause(line.first);
          onSeek();
        }}
      >
        <span className="feed-time">{simTimeToMillis(line.first)}</span>
        <EventLogCategoryIcon kind={kind} />
        <span className="feed-says">
          {logEventSentence(textContext, line)}
          {repeats > 1 && (
            <small>
              {' '}
              <span className="feed-count">{`×${count(repeats)}`}</span>
              <span className="sr-only"> {feed.times({ repeatCount: repeats })}</span>{' '}
              {simTimeToMillis(line.last) !== simTimeToMillis(line.first) &&
                feed.until({ endTime: line.last })}
            </small>
          )}
        </span>
      </button>
    </li>
  );
});
