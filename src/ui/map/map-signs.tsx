import { useEffect, useState } from 'react';
import type { SignModel } from '../../render/map-model.ts';
import { grown } from '../../render/geometry.ts';
import { ageLine, letterIn } from '../../render/age-line.ts';
import { tagType, tagWidth } from '../../render/layout.ts';
import { CASING, LAMP_STEP } from '../../render/sign-box.ts';
import type { MapLayout, SignBox } from '../../render/layout.ts';
import { piecesOf } from '../../render/flap.ts';
import { focusRingOf } from '../../render/tags.ts';
import { textWidth } from '../../render/text-width.ts';
import { LagBar, StatusLines } from './map-lag.tsx';
import { motion } from './motion.ts';
import { AS_BUTTON } from './roles.ts';

/** A value that changes again within this time skips the flip animation, to stay readable. */
const CALM_MS = 1200;

function Flap(props: { box: SignBox; value: string; faded: boolean; middle: number }) {
  const { box, value, faded, middle } = props;
  // `before` starts equal to `value`, so the first render does not animate.
  const [shown, setShown] = useState({ value, before: value, isCalm: true });
  if (shown.value !== value)
    setShown({ value, before: shown.isCalm ? shown.value : value, isCalm: false });
  useEffect(() => {
    if (shown.isCalm) return undefined;
    const timer = setTimeout(() => setShown((now) => ({ ...now, isCalm: true })), CALM_MS);
    return () => clearTimeout(timer);
  }, [shown]);
  const { rect, valueSize, cell } = box;
  const left = rect.x + 0.42 * valueSize;
  const before = piecesOf(shown.before);
  const flipping = shown.value !== shown.before;
  return (
    <g className="map-flap-digits" opacity={faded ? 0.55 : undefined} aria-hidden="true">
      {piecesOf(value).map(({ text: character, at: i, isWord }) => {
        const x = left + (i + 0.5) * cell;
        const baseline = middle + 0.36 * valueSize;
        if (isWord)
          return (
            <text key={i} className="map-flap-unit" x={left + i * cell} y={baseline}>
              {character}
            </text>
          );
        // The flip animation starts from the digit previously at this position, or from blank if there was none.
        const was = before.find(({ at, isWord: none }) => at === i && !none)?.text ?? '';
        const flips = flipping && was !== character;
        const cellBox = {
          x: left + i * cell + 0.5,
          y: middle - 0.62 * valueSize,
          width: cell - 1,
          height: 1.24 * valueSize,
        };
        return (
          <g
            key={`${i}${flips ? `${shown.before}>${value}` : ''}`}
            className={flips ? 'map-flip' : undefined}
            style={flips ? motion({ '--turn': i }) : undefined}
          >
            {flips && <rect className="map-flip-card" {...cellBox} rx={2} />}
            {flips && (
              <text className="map-flip-out" x={x} y={baseline}>
                {was}
              </text>
            )}
            <text className={flips ? 'map-flip-in' : undefined} x={x} y={baseline}>
              {character}
            </text>
          </g>
        );
      })}
    </g>
  );
}

function Word(props: { box: SignBox; text: string; unit: number; middle: number }) {
  const { box, text, unit, middle } = props;
  const { rect, valueSize } = box;
  const room = rect.width - 0.42 * valueSize - 1.9 * unit;
  const size = Math.min(0.74, room / textWidth(text, valueSize)) * valueSize;
  return (
    <text
      className="map-flap-word"
      x={rect.x + 0.42 * valueSize}
      y={middle + 0.36 * size}
      fontSize={size}
      aria-hidden="true"
    >
      {text}
    </text>
  );
}

/** Replica status icon: lit = running, no-entry = refusing, half = read-only, bars = paused, cross = crashed. */
export function StatusLamp({
  x,
  y,
  unit,
  lamp,
}: {
  x: number;
  y: number;
  unit: number;
  lamp: SignModel['lamp'];
}) {
  const r = 0.5 * unit;
  if (lamp === 'crashed') {
    const a = 0.4 * unit;
    return (
      <path
        className="map-lamp-cross"
        d={`M${x - a} ${y - a}L${x + a} ${y + a}M${x + a} ${y - a}L${x - a} ${y + a}`}
      />
    );
  }
  if (lamp === 'refusing') {
    return (
      <g className="map-lamp-refusing">
        <circle cx={x} cy={y} r={1.15 * r} />
        <path d={`M${x - 0.75 * r} ${y}h${1.5 * r}`} strokeWidth={0.5 * r} />
      </g>
    );
  }
  if (lamp === 'read-only') {
    return (
      <g className="map-lamp-read-only">
        <circle cx={x} cy={y} r={r} />
        <path d={`M${x} ${y - r}a${r} ${r} 0 0 0 0 ${2 * r}Z`} />
      </g>
    );
  }
  if (lamp === 'paused') {
    const b = 0.17 * unit;
    return (
      <g className="map-lamp-paused">
        <circle cx={x} cy={y} r={r} />
        <path d={`M${x - b} ${y - 1.4 * b}v${2.8 * b}M${x + b} ${y - 1.4 * b}v${2.8 * b}`} />
      </g>
    );
  }
  return (
    <g className="map-lamp-lit">
      <circle cx={x} cy={y} r={r} className="map-lamp-ring" strokeWidth={0.14 * unit} />
      <circle cx={x} cy={y} r={0.3 * unit} />
    </g>
  );
}

const SMALL_LAMP = 0.86;

const lampsOf = ({ copies, lamp }: SignModel): readonly SignModel['lamp'][] =>
  copies?.map((replica) => replica.lamp) ?? [lamp];

function SignName({ box, host, unit }: { box: SignBox; host: string; unit: number }) {
  const { x, y } = box.rect;
  return (
    <>
      <rect
        className={`map-line-tab map-line-${host}`}
        x={x + 0.42 * unit}
        y={y + 0.38 * unit}
        width={0.3 * unit}
        height={box.bandHeight - 0.76 * unit}
      />
      <text
        className="map-board-name"
        x={x + unit}
        y={y + box.bandHeight / 2 + box.nameSize * 0.355}
        fontSize={box.nameSize}
      >
        {box.name}
      </text>
    </>
  );
}

export function SignBoard({
  box,
  sign,
  layout,
}: {
  box: SignBox;
  sign: SignModel;
  layout: MapLayout;
}) {
  const { unit } = layout;
  const { x, y, width, height } = box.rect;
  const band = y + box.bandHeight;
  const bottom = y + height;
  const right = x + width;
  const r = 0.24 * unit;
  const fold = sign.stale ? 0.72 * unit : 0;
  const ear = `M${right - fold} ${bottom}V${bottom - fold}H${right}Z`;
  const round = `V${bottom - r}a${r} ${r} 0 0 1 ${-r} ${r}`;
  const corner = sign.stale ? `V${bottom - fold}L${right - fold} ${bottom}` : round;
  const line = (sign.age ?? sign.note) === undefined ? 0 : ageLine(unit, layout.room);
  const statusLine = sign.status ? ageLine(unit, layout.room) : 0;
  const valueEnd = bottom - (sign.status?.lines.length ?? 0) * statusLine;
  const middle = (band + valueEnd - line) / 2;
  const lampY = sign.stale && line + statusLine === 0 ? band + (bottom - band) * 0.4 : middle;
  return (
    // Hidden from screen readers, because the enclosing button's label says the same.
    <g
      aria-hidden="true"
      data-cut-off={sign.cutOff && ''}
      data-rival={sign.isRival}
      data-status={sign.status && ''}
    >
      <rect
        className="map-board-casing"
        {...grown({ x, y, width, height }, CASING * unit)}
        rx={0.3 * unit}
      />
      <path
        className="map-board"
        d={`M${x} ${band}V${y + r}a${r} ${r} 0 0 1 ${r} ${-r}H${right - r}a${r} ${r} 0 0 1 ${r} ${r}V${band}Z`}
      />
      <SignName box={box} host={sign.host} unit={unit} />{' '}
      <path
        className="map-flap"
        d={`M${x} ${band}H${right}${corner}H${x + r}a${r} ${r} 0 0 1 ${-r} ${-r}Z`}
      />
      <path
        className="map-flap-notch"
        d={`M${x} ${(band + bottom) / 2 - 0.22 * unit}h${0.2 * unit}v${0.44 * unit}h${-0.2 * unit}Z`}
      />
      {!sign.stale && (
        <path
          className="map-flap-notch"
          d={`M${right} ${(band + bottom) / 2 - 0.22 * unit}h${-0.2 * unit}v${0.44 * unit}h${0.2 * unit}Z`}
        />
      )}
      {sign.stale && <path className="map-dog-ear" d={ear} />}
      <g fontSize={box.valueSize} className="map-flap-value" data-negative={sign.isNegative}>
        {sign.room !== undefined ? (
          <Word box={box} text={sign.value} unit={unit} middle={middle} />
        ) : (
          <Flap box={box} value={sign.value} faded={sign.lamp === 'crashed'} middle={middle} />
        )}
      </g>{' '}
      {line > 0 && (
        <text
          className="map-flap-age"
          x={x + 0.42 * box.valueSize}
          y={valueEnd - 0.45 * line}
          fontSize={letterIn(line)}
        >
          {sign.age ?? sign.note}
        </text>
      )}
      <LagBar box={box} unit={unit} lag={sign.status?.lag} />
      <StatusLines sign={sign} x={x + 0.42 * box.valueSize} y={valueEnd} line={statusLine} />
      {lampsOf(sign).map((lamp, i, all) => (
        <StatusLamp
          key={i}
          x={right - unit - (all.length - 1 - i) * LAMP_STEP * unit}
          y={lampY}
          unit={all.length === 1 ? unit : SMALL_LAMP * unit}
          lamp={lamp}
        />
      ))}
    </g>
  );
}

/** The leader's flag badge, with text if it fits. `aria-hidden`, as the replica's label already says "leader". */
export function LeaderTag(props: {
  layout: Pick<MapLayout, 'room' | 'unit'>;
  box: Pick<SignBox, 'host' | 'rect' | 'flag'>;
  text: string | undefined;
  isRival?: boolean | undefined;
}) {
  const { layout, box } = props;
  const { y, height: h } = box.flag;
  const text = box.flag.width > h ? props.text : undefined;
  const wanted = tagWidth(layout, text);
  const width = Math.min(box.flag.width, wanted);
  // If the badge sits left of the replica's label, right-align it in its space so that it stays next to the label.
  const x = box.flag.x + (box.flag.x < box.rect.x - 1 ? box.flag.width - width : 0);
  const size = tagType(layout);
  return (
    <g className="map-flag" data-leader={box.host} data-rival={props.isRival} aria-hidden="true">
      <rect x={x} y={y} width={width} height={h} rx={3} />
      <path
        d={`M${x + 0.28 * h} ${y + 0.82 * h}v${-0.62 * h}h${0.48 * h}l${-0.14 * h} ${0.17 * h}l${0.14 * h} ${0.17 * h}h${-0.48 * h}`}
      />
      {text !== undefined && (
        <text
          x={x + h}
          y={y + h / 2 + 0.35 * size}
          fontSize={size}
          textLength={wanted > width ? width - h - 0.3 * size : undefined}
        >
          {text}
        </text>
      )}
    </g>
  );
}

export function MapSigns({
  layout,
  signs,
  dimmed,
  onFocusHost,
  onEnterHost,
}: {
  layout: MapLayout;
  signs: readonly SignModel[];
  dimmed: ReadonlySet<string>;
  onFocusHost: (host: string | null) => void;
  onEnterHost: (host: string) => void;
}) {
  const { unit } = layout;
  return layout.signs.map((box) => {
    const sign = signs.find(({ host }) => host === box.host);
    if (!sign) return null;
    const [node, foot] = box.stem;
    const faded = sign.dimmed || dimmed.has(sign.host);
    return (
      <g
        key={box.host}
        className={faded ? 'map-sign map-dimmed' : 'map-sign'}
        {...AS_BUTTON}
        aria-label={sign.label}
        data-host={box.host}
        data-lamp={sign.lamp}
        onFocus={() => onFocusHost(box.host)}
        onBlur={() => onFocusHost(null)}
        onKeyDown={(event) => {
          if (event.key !== 'Enter') return;
          // Enter opens a menu and focuses it. Stop this key press from also choosing a menu item.
          event.preventDefault();
          onEnterHost(box.host);
        }}
        onPointerEnter={(event) => event.pointerType === 'mouse' && onFocusHost(box.host)}
        onPointerLeave={(event) => event.pointerType === 'mouse' && onFocusHost(null)}
      >
        <path
          className="map-stem"
          d={`M${node.x} ${node.y}L${foot.x} ${foot.y}`}
          strokeWidth={0.16 * unit}
        />
        <circle className="map-sign-hit" cx={node.x} cy={node.y} r={0.9 * unit} />
        <SignBoard box={box} sign={sign} layout={layout} />
        <rect className="map-focus-ring" {...focusRingOf(box.rect, layout)} rx={7} />
      </g>
    );
  });
}

/**
 * Draws the leader badges separately from the replica buttons. A badge inside a button would shift the button's centre,
 * which is where assistive tools click.
 */
export function MapLeaders({ layout, signs }: { layout: MapLayout; signs: readonly SignModel[] }) {
  return layout.signs.map((box) => {
    const sign = signs.find(({ host }) => host === box.host);
    return (
      sign?.leader && (
        <LeaderTag
          key={box.host}
          layout={layout}
          box={box}
          text={sign.leads}
          isRival={sign.isRival}
        />
      )
    );
  });
}

export function MapNodes({ layout, dimmed }: { layout: MapLayout; dimmed: ReadonlySet<string> }) {
  const homes = layout.people.map(({ foot }) => foot);
  return Object.entries(layout.nodes).map(([host, node]) => (
    <g key={host} className={dimmed.has(host) ? 'map-node map-dimmed' : 'map-node'}>
      <circle
        cx={node.x}
        cy={node.y}
        r={(layout.racks.includes(host) ? 0.3 : 0.42) * layout.unit}
        strokeWidth={0.2 * layout.unit}
      />
      {homes.some((foot) => Math.hypot(foot.x - node.x, foot.y - node.y) < 1) && (
        <circle className="map-node-home" cx={node.x} cy={node.y} r={0.17 * layout.unit} />
      )}
    </g>
  ));
}
