import { useEffect, useMemo, useRef, useState } from 'react';
import type { RefObject } from 'react';
import type { Scenario } from '../../../engine/index.ts';
import type { SystemRecord } from '../../../engine/internal.ts';
import { preview } from '../../../store/jobs/preview.ts';
import type { Previewed } from '../../../store/jobs/preview.ts';
import { mainService } from '../../../worker/shared/groups.ts';
import { focusOf } from '../../../store/run/focus.ts';
import { pointOnCable, portion } from '../../../render/cable-curve.ts';
import type { CableCurve } from '../../../render/cable-curve.ts';
import { pathOf } from '../../../render/geometry.ts';
import type { Point } from '../../../render/geometry.ts';
import { layOut } from '../../../render/layout.ts';
import type { MapLayout } from '../../../render/layout.ts';
import { count } from '../../../i18n/format.ts';
import { useApp } from '../../base/context.ts';
import { kilometresAt } from '../../base/track-position.ts';
import { MapHulls } from '../../map/map-hulls.tsx';
import { MapLand } from '../../map/map-land.tsx';
import { useAtlas } from '../../map/use-atlas.ts';

/** The thumbnail is laid out at twice its displayed size, because the map's margins would crowd a smaller layout. */
const SIZE = { width: 320, height: 360 };
/** Width of the gap drawn on each side of a cut, in thousandths of the cable's length. */
const GAP = 90;

/** How long a thumbnail must stay in view before its preview starts, so that scrolling past starts no worker. */
const SETTLE_MS = 400;

/** A case study's thumbnail. It renders when first scrolled into view, and animates only while in view. */
export function Picture({ system }: { readonly system: SystemRecord }) {
  const place = useRef<HTMLSpanElement>(null);
  const sight = useSight(place);
  return (
    <span className="gallery-picture" ref={place} aria-hidden="true">
      {sight !== 'never' && <Thumbnail system={system} seen={sight === 'now'} />}
    </span>
  );
}

function Thumbnail({ system, seen }: { readonly system: SystemRecord; readonly seen: boolean }) {
  const { scenario } = system;
  const now = usePreview(system, seen);
  const atlas = useAtlas(scenario);
  const layout = useMemo(() => layOut(atlas, SIZE, [], 'phone'), [atlas]);
  const cuts = new Map(Object.entries(now?.cuts ?? {}));
  return (
    <svg viewBox={`0 0 ${SIZE.width} ${SIZE.height}`} preserveAspectRatio="xMidYMin meet">
      <MapLand layout={layout} />
      <MapHulls layout={layout} sides={now?.groups ?? []} />
      {layout.cables.map((curve) => (
        <Cable key={curve.fibre} curve={curve} cut={cuts.get(curve.fibre)} />
      ))}
      {boardsOf(layout, system, now).map((board) => (
        <Copy key={board.host} board={board} />
      ))}
    </svg>
  );
}

function Cable({ curve, cut }: { readonly curve: CableCurve; readonly cut: number | undefined }) {
  const path =
    cut === undefined
      ? pathOf(curve.points)
      : pathOf(portion(curve, 0, cut - GAP)) + pathOf(portion(curve, cut + GAP, 1000));
  const gap = cut === undefined ? null : pointOnCable(curve, cut);
  return (
    <g className="gallery-cable">
      <path className="map-casing" d={path} strokeWidth={12} />
      <path className="map-core" d={path} strokeWidth={6} />
      {gap && <path className="gallery-cut" d={`M${gap.x - 9} ${gap.y - 9}l18 18m0-18l-18 18`} />}
    </g>
  );
}

interface Board {
  readonly host: string;
  readonly at: Point;
  readonly text: string;
  readonly x: number;
  readonly width: number;
}

const HIGH = 42;

/**
 * The value on a case study's thumbnail before it animates: the key's initial value. A payment coordinator shows its
 * number of payments in progress instead, which starts at 0.
 */
function initialValue(scenario: Scenario): number | null {
  const { isFlow, settings, key } = focusOf(scenario);
  return isFlow ? 0 : (settings.initial[key] ?? null);
}

/** Places each replica's value label on a free side of its node, or omits it if neither side is free. */
function boardsOf({ nodes }: MapLayout, system: SystemRecord, now: Previewed | null): Board[] {
  const { scenario, track } = system;
  const { hosts } = mainService(scenario);
  const boards: Board[] = [];
  hosts.forEach((host, slot) => {
    const at = nodes[host];
    if (!at) return;
    const value = now
      ? (now.flows?.unfinished[slot] ?? now.replicas[slot]?.value ?? null)
      : initialValue(scenario);
    const text = value === null ? '' : track ? kilometresAt(system, value) : count(value);
    const width = 22 + 17 * text.length;
    const labelled = boards.filter((one) => one.text !== '');
    const fits = (x: number): boolean =>
      x >= 0 &&
      x + width <= SIZE.width &&
      !labelled.some(
        (one) => Math.abs(one.at.y - at.y) < HIGH && x < one.x + one.width && one.x < x + width,
      );
    const coversNode = (x: number): boolean =>
      hosts.some((other) => {
        const there = nodes[other];
        return there && Math.abs(there.y - at.y) < HIGH && x < there.x && there.x < x + width;
      });
    const sides = [at.x + 18, at.x - 18 - width].filter(fits);
    const x = sides.find((side) => !coversNode(side)) ?? sides.at(-1);
    // Hosts in one city are drawn at nearly the same point, so they share the first host's label.
    const isShared = labelled.some((one) => Math.hypot(one.at.x - at.x, one.at.y - at.y) < 18);
    boards.push({ host, at, width, x: x ?? 0, text: x === undefined || isShared ? '' : text });
  });
  return boards;
}

function Copy({ board: { at, text, x, width } }: { readonly board: Board }) {
  return (
    <g className="gallery-board">
      <circle cx={at.x} cy={at.y} r={9} />
      {text !== '' && (
        <>
          <rect x={x} y={at.y - HIGH / 2 + 1} width={width} height={HIGH - 2} rx={5} />
          <text x={x + width / 2} y={at.y + 10} textAnchor="middle">
            {text}
          </text>
        </>
      )}
    </g>
  );
}

type Sight = 'never' | 'now' | 'earlier';

/** Tracks whether the element is in the viewport (`now`), has left it (`earlier`) or has `never` been in it. */
function useSight(place: RefObject<Element | null>): Sight {
  const [sight, setSight] = useState<Sight>('never');
  useEffect(() => {
    const element = place.current;
    if (!element) return undefined;
    const observer = new IntersectionObserver((entries) => {
      if (entries.at(-1)?.isIntersecting) setSight('now');
      else setSight((before) => (before === 'never' ? before : 'earlier'));
    });
    observer.observe(element);
    return () => observer.disconnect();
  }, [place]);
  return sight;
}

/** Animates a case study's thumbnail while `seen` is true, and keeps the last frame otherwise. */
function usePreview(system: SystemRecord, seen: boolean): Previewed | null {
  const still = useApp((state) => state.reducedMotion);
  const [now, setNow] = useState<Previewed | null>(null);
  useEffect(() => {
    if (!seen) return undefined;
    let stop: (() => void) | undefined;
    const timer = setTimeout(() => (stop = preview(system, still, setNow)), SETTLE_MS);
    return () => {
      clearTimeout(timer);
      stop?.();
    };
  }, [system, seen, still]);
  return now;
}
