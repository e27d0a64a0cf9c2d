/** A popup that lists the replicas sharing a map label. It becomes interactive once the label is selected. */
import { useEffect, useEffectEvent, useRef, useState } from 'react';
import type { Point } from '../render/geometry.ts';
import type { SignModel } from '../render/map-model.ts';
import type { MapLayout, SignBox } from '../render/layout.ts';
import { ActionMenu } from './picked-button.tsx';
import type { MapAction } from './picked-button.tsx';
import './city-card.css';

/** Row height in pixels. Rows that are buttons are taller, for touch. */
const ROW = { shown: 28, picked: 44 } as const;
const WIDTH = 196;
const MARGIN = 8;
const PADDING = 6;

const MARKS = { running: '●', refusing: '⊖', 'read-only': '◐', paused: 'Ⅱ', crashed: '✕' } as const;

/** Top-left corner of the replica popup: below its label if it fits, else above, else beside it. */
function cornerOf(layout: MapLayout, { rect }: SignBox, height: number): Point {
  const x = Math.max(MARGIN, Math.min(layout.width - WIDTH - MARGIN, rect.x));
  const below = rect.y + rect.height + MARGIN;
  if (below + height <= layout.height - MARGIN) return { x, y: below };
  const above = rect.y - MARGIN - height;
  if (above >= MARGIN) return { x, y: above };
  const right = rect.x + rect.width + MARGIN;
  const beside = right + WIDTH <= layout.width - MARGIN ? right : rect.x - MARGIN - WIDTH;
  return {
    x: Math.max(MARGIN, beside),
    y: Math.max(MARGIN, layout.height - MARGIN - height),
  };
}

function Row({ copy: replica }: { copy: SignModel }) {
  return (
    <>
      <span className={`city-lamp city-${replica.lamp}`}>{MARKS[replica.lamp]}</span>
      <span className="city-name">{replica.name}</span>
      {replica.leader && (
        <svg className="city-flag" viewBox="0 0 12 12">
          <path d="M2 12V1h8L8 3.5 10 6H2" />
        </svg>
      )}
      <b className={replica.stale ? 'city-stale' : undefined}>{replica.value}</b>
    </>
  );
}

interface CardProps {
  readonly layout: MapLayout;
  readonly box: SignBox;
  readonly sign: SignModel;
  readonly copies: readonly SignModel[];
}

/** A read-only popup that lists a city's replicas on focus. Screen readers skip it, because it repeats the map label. */
export function CityPreview({ layout, box, copies }: CardProps) {
  const { x, y } = cornerOf(layout, box, copies.length * ROW.shown + 2 * PADDING);
  return (
    <div className="city-card city-glance" style={{ left: x, top: y, width: WIDTH }} aria-hidden>
      {copies.map((replica) => (
        <span key={replica.host} className="city-row">
          <Row copy={replica} />
        </span>
      ))}
    </div>
  );
}

const besideRow = ({ x, y }: Point, row: number): Point => ({
  x: x + WIDTH / 2,
  y: y + PADDING + (row + 0.5) * ROW.picked,
});

const closing = (action: MapAction, close: () => void): MapAction => {
  const { more } = action;
  const act = (): void => {
    close();
    action.act();
  };
  return { ...action, act, ...(more && { more: more.map((each) => closing(each, close)) }) };
};

export function CityCard({
  layout,
  box,
  sign,
  copies,
  actionOf,
  onCopy,
  onDone,
}: CardProps & {
  readonly actionOf: (host: string) => MapAction | null;
  /** Called when the user picks a replica in this popup. Acts like a tap on that replica's label on the map. */
  readonly onCopy: (host: string) => void;
  readonly onDone: () => void;
}) {
  const all = useRef<HTMLFieldSetElement>(null);
  const [chosen, setChosen] = useState<string | null>(null);
  useEffect(() => {
    all.current?.querySelector('button')?.focus({ preventScroll: true });
  }, []);
  // The listeners must outlive a render: one that is added again during a press never hears that press.
  const dismiss = useEffectEvent(onDone);
  useEffect(() => {
    const outside = (event: PointerEvent): void => {
      if (!(event.target instanceof Node && all.current?.contains(event.target))) dismiss();
    };
    // Escape must close the popup even when the focus is outside it, as can happen after a touch.
    const escape = (event: KeyboardEvent): void => {
      if (event.key === 'Escape' && !all.current?.contains(document.activeElement)) dismiss();
    };
    document.addEventListener('pointerdown', outside, true);
    document.addEventListener('keydown', escape, true);
    return () => {
      document.removeEventListener('pointerdown', outside, true);
      document.removeEventListener('keydown', escape, true);
    };
  }, []);
  const corner = cornerOf(layout, box, copies.length * ROW.picked + 2 * PADDING);
  const back = (): void => {
    const own = document.activeElement
      ?.closest('.map-stage')
      ?.querySelector<SVGElement>(`[data-host="${sign.host}"]`);
    onDone();
    own?.focus({ preventScroll: true });
  };
  const row = copies.findIndex(({ host }) => host === chosen);
  const action = chosen === null ? null : actionOf(chosen);
  return (
    // The lint rule is off because these handlers only shield the map from events and detect loss of focus.
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions
    <fieldset
      ref={all}
      className="city-open"
      aria-label={sign.name}
      onPointerDown={(event) => event.stopPropagation()}
      onBlur={({ relatedTarget }) => {
        // Stay open if focus moves to this city's map label, which happens right after the user taps it.
        const own = relatedTarget?.closest(`[data-host="${sign.host}"]`) ?? null;
        if (relatedTarget && !own && !all.current?.contains(relatedTarget)) onDone();
      }}
    >
      <div className="city-card" style={{ left: corner.x, top: corner.y, width: WIDTH }}>
        {copies.map((replica) => (
          <button
            key={replica.host}
            type="button"
            className="city-row"
            aria-label={replica.label}
            aria-expanded={actionOf(replica.host) ? replica.host === chosen : undefined}
            onClick={() => {
              const offers = actionOf(replica.host) !== null;
              onCopy(replica.host);
              if (offers) setChosen(replica.host);
              else onDone();
            }}
            onKeyDown={(event) => {
              if (event.key !== 'Escape') return;
              event.stopPropagation();
              back();
            }}
          >
            <Row copy={replica} />
          </button>
        ))}
      </div>
      {action && row >= 0 && (
        <ActionMenu
          key={chosen}
          layout={layout}
          at={besideRow(corner, row)}
          action={closing(action, back)}
          onDone={() => setChosen(null)}
        />
      )}
    </fieldset>
  );
}
