/**
 * The view that tracks a moving client, such as a delivery rider: map markers, a close-up of the route, and a card each
 * for the rider and the watching client.
 */
import type { CSSProperties, ReactNode } from 'react';
import type { TrackSettings } from '../../engine/internal.ts';
import { lerpPoint, pathOf } from '../../map/render/geometry.ts';
import type { MapLayout } from '../../map/render/layout.ts';
import { personName } from '../../i18n/names.ts';
import type { TrackMessages } from './text/en.ts';
import { useActions, useApp, useMessages } from '../../kit/context.ts';
import { OutcomeMark } from '../../kit/icons/icons.tsx';
import { whereIs } from '../../wording/client-location.ts';
import { useJourney } from './use-journey.ts';
import type { Journey } from './use-journey.ts';
import './track.css';

interface Props {
  readonly track: TrackSettings;
  readonly text: TrackMessages;
  readonly journey: Journey;
}

export function TrackPart(
  props: Omit<Props, 'journey'> & { readonly part: 'close-up' | 'phones' | MapLayout },
) {
  const { part, ...rest } = props;
  const all = { ...rest, journey: useJourney(props.track) };
  if (part === 'close-up') return <CloseUp {...all} overMap />;
  return part === 'phones' ? <TrackPhones {...all} /> : <Marks {...all} layout={part} />;
}

/** A scooter icon in a 24 x 24 box, centred on the origin. */
const RIDER = (
  <g className="track-rider">
    <circle r={12} />
    <path d="M2-6.5h2.5L7 3.5M-8.5-1.5h5.5l2 5h3l2.8-5.5M-8.5 3.5a2.5 2.5 0 1 0 5 0a2.5 2.5 0 1 0-5 0M4.5 3.5a2.2 2.2 0 1 0 4.4 0a2.2 2.2 0 1 0-4.4 0" />
  </g>
);
const RIDER_ICON = (
  <svg className="track-icon" viewBox="-13 -13 26 26" aria-hidden="true">
    {RIDER}
  </svg>
);

function Marks({ track, journey, layout }: Props & { readonly layout: MapLayout }) {
  const hosts = useApp(({ scenario }) => scenario.hosts);
  const [from, to] = [track.fromSite, track.toSite].map(
    (site) => layout.nodes[hosts.find((host) => host.site === site)?.id ?? site],
  );
  if (!from || !to) return null;
  const point = (metres: number) => lerpPoint(from, to, metres / (journey.length || 1));
  const [rider, dot] = [
    point(journey.position),
    journey.lastRead && point(journey.lastRead.position),
  ];
  return (
    <g aria-hidden="true" pointerEvents="none">
      <path className="track-route" d={pathOf([from, to])} />
      <g transform={`translate(${rider.x} ${rider.y}) scale(${layout.unitPx / 16})`}>{RIDER}</g>
      {dot && <circle className="track-map-dot" cx={dot.x} cy={dot.y} r={0.25 * layout.unitPx} />}
    </g>
  );
}

/** The length of route in the close-up view, in seconds of travel. Older positions are drawn at its edge. */
const SECONDS_SHOWN = 60;
/** A reported position older than this many µs is marked as stale. */
const OLD = 10_000_000;

function CloseUp({ track, text, journey, overMap }: Props & { readonly overMap?: boolean }) {
  const words = useMessages();
  const { position, lastRead, isRefused } = journey;
  const shown = (track.speed / 3.6) * SECONDS_SHOWN;
  const share = (metres: number): number => Math.max(0, 1 - (position - metres) / shown);
  const post = 10 ** Math.floor(Math.log10(shown / 2));
  const name = personName(words, track.watcher);
  const wentBack = lastRead !== null && lastRead.furthest > lastRead.position;
  const style = {
    '--dot': lastRead ? share(lastRead.position) : 0.5,
    '--furthest': share(lastRead?.furthest ?? position),
    '--post': post / shown,
    '--passed': (position % post) / shown,
  } as CSSProperties;
  return (
    <section
      className={`track ${overMap ? 'only-wide' : 'only-phone'}`}
      aria-label={text.closeUp}
      data-map-overlay={overMap ? '' : undefined}
      data-old={lastRead && lastRead.age >= OLD ? '' : undefined}
      style={style}
    >
      <p className="track-above">
        {wentBack ? (
          <b className="track-alert">
            {text.back({ length: lastRead.furthest - lastRead.position })}
          </b>
        ) : (
          <small aria-hidden="true">{text.closeUp}</small>
        )}
        {lastRead && (
          <b className="track-metres">{text.behind({ length: position - lastRead.position })}</b>
        )}
      </p>
      <div className="track-road" aria-hidden="true">
        {lastRead && <i className="track-gap" />}
        {wentBack && <i className="track-jump" />}
        {RIDER_ICON}
        {lastRead && <i className="track-dot" />}
      </div>
      <b className="track-name">{personName(words, track.client)}</b>
      <p className="track-below">
        {lastRead && (
          <span>
            {text.dot({ name })}: <b>{text.old({ age: lastRead.age })}</b>
          </span>
        )}
        {isRefused && <b className="track-alert">✕ {text.noDot({ name })}</b>}
      </p>
    </section>
  );
}

function Row(props: {
  readonly client: string;
  readonly badge: ReactNode;
  readonly children: ReactNode;
}) {
  const words = useMessages();
  const place = useApp((state) => whereIs(words, state, props.client).place);
  const name = personName(words, props.client);
  return (
    <section className="phone-row track-phone" aria-label={words.phone.of({ name, place })}>
      {props.badge}
      <div className="row-who">
        <b>{name}</b>
        <small>{place}</small>
      </div>
      {props.children}
    </section>
  );
}

function TrackPhones(props: Props) {
  const { track, text, journey } = props;
  const { lastRead, isRefused, sinceLastWrite, key } = journey;
  const words = useMessages();
  const { intervene } = useActions();
  const name = personName(words, track.watcher);
  return (
    <>
      <Row client={track.client} badge={RIDER_ICON}>
        <div className="row-result">
          {sinceLastWrite === null ? text.notSent : text.sent({ age: sinceLastWrite })}
        </div>
      </Row>
      <CloseUp {...props} />
      <Row client={track.watcher} badge={<i className="track-dot" />}>
        <div className="row-result" data-old={lastRead && lastRead.age >= OLD ? '' : undefined}>
          {isRefused && <OutcomeMark kind="failed" />}
          {lastRead && <span className="only-wide">{text.position}:</span>}
          <b>{lastRead ? text.old({ age: lastRead.age }) : text.none}</b>
        </div>
        <div className="phone-acts">
          <button
            type="button"
            className="button quiet"
            aria-label={words.phone.checkLabel({ name })}
            onClick={() =>
              intervene({ kind: 'invoke', client: track.watcher, act: { kind: 'check', key } })
            }
          >
            {words.phone.check}
          </button>
        </div>
      </Row>
    </>
  );
}
