import { useEffect, useEffectEvent, useRef } from 'react';
import type { KeyboardEvent, RefObject } from 'react';
import { beside } from '../render/beside.ts';
import { pointOnCable } from '../render/cable-curve.ts';
import { squareAround } from '../render/geometry.ts';
import type { Point, Rect } from '../render/geometry.ts';
import type { MapLayout } from '../render/layout.ts';
import { shownPlace } from '../render/zoomed.ts';
import { useMeasured } from '../../kit/use-measured.ts';

/** An action offered for a selected map element. `more` lists further actions, shown after it in a menu. */
export interface MapAction {
  readonly label: string;
  readonly act: () => void;
  readonly more?: readonly MapAction[];
  readonly menu?: string;
}

export type Picked = { readonly kind: 'cable' | 'sign' | 'person'; readonly id: string } | null;

type ActionOf = ((id: string) => MapAction | null) | undefined;

const MARGIN = 6;

/**
 * Returns the bounds of the selected map element. For a cable, returns a visible point on it where the action button
 * can go.
 */
function placeOf(layout: MapLayout, { kind, id }: NonNullable<Picked>): Rect | null {
  if (kind === 'sign') return layout.signs.find(({ host }) => host === id)?.rect ?? null;
  const curve = layout.cables.find(({ fibre }) => fibre === id);
  const pin = layout.people.find(({ client }) => client === id)?.pin;
  if (kind === 'person') return pin ? squareAround(pin, layout.unit) : null;
  return curve ? squareAround(pointOnCable(curve, shownPlace(layout, curve)), 0) : null;
}

export function PickedButton({
  layout,
  picked,
  actions,
  onDone,
}: {
  layout: MapLayout;
  picked: Picked;
  actions: {
    readonly cableAction?: ActionOf;
    readonly signAction?: ActionOf;
    readonly personAction?: ActionOf;
  };
  onDone: () => void;
}) {
  const actionOf = picked ? actions[`${picked.kind}Action`] : undefined;
  const at = picked && placeOf(layout, picked);
  const action = picked && actionOf?.(picked.id);
  if (!at || !action) return null;
  return (
    <ActionMenu
      key={`${picked.kind} ${picked.id}`}
      kind={picked.kind}
      {...{ layout, at, action, onDone }}
    />
  );
}

const outerSize = (menu: HTMLElement) => ({ width: menu.offsetWidth, height: menu.offsetHeight });

function useMenuPosition(layout: MapLayout, at: Point | Rect) {
  const menu = useRef<HTMLFieldSetElement>(null);
  // Measure the menu, because it grows when its lazy-loaded actions arrive.
  const size = useMeasured(menu, outerSize, { width: 0, height: 0 });
  const within = (middle: number, long: number, room: number): number => {
    const half = long / 2 + MARGIN;
    return half * 2 > room ? room / 2 : Math.min(room - half, Math.max(half, middle));
  };
  if ('width' in at && at.width > 0) {
    const { x, y } = beside(at, size, layout);
    return { menu, left: x, top: y };
  }
  return {
    menu,
    left: within(at.x, size.width, layout.width),
    top: within(at.y, size.height, layout.height),
  };
}

function useDismiss(menu: RefObject<HTMLElement | null>, onDone: () => void): void {
  // The listeners must outlive a render: one that is added again during a press never hears that press.
  const dismiss = useEffectEvent(onDone);
  useEffect(() => {
    const outside = (event: PointerEvent): void => {
      if (event.target instanceof Node && !menu.current?.contains(event.target)) dismiss();
    };
    // Listen on the whole document, because after a tap the focus may be on the tapped element, outside the menu.
    const escape = (event: globalThis.KeyboardEvent): void => {
      if (event.key !== 'Escape' || menu.current?.contains(document.activeElement)) return;
      event.stopPropagation();
      dismiss();
    };
    document.addEventListener('pointerdown', outside, true);
    document.addEventListener('keydown', escape, true);
    return () => {
      document.removeEventListener('pointerdown', outside, true);
      document.removeEventListener('keydown', escape, true);
    };
  }, [menu]);
}

/** Action menu for a map element. It ignores the emulated mouse events that follow the tap that opened it. */
export function ActionMenu({
  layout,
  at,
  action,
  kind,
  onDone,
}: {
  layout: MapLayout;
  /** The menu's centre, or a rectangle that the menu must not cover. */
  at: Point | Rect;
  action: MapAction;
  kind?: NonNullable<Picked>['kind'] | 'message';
  onDone: () => void;
}) {
  const { more = [] } = action;
  const items = [action, ...more];
  const { menu, left, top } = useMenuPosition(layout, at);
  const pressed = useRef(false);
  const opener = useRef<Element | null>(null);
  useEffect(() => {
    opener.current ??= document.activeElement;
    menu.current?.querySelector('button')?.focus({ preventScroll: true });
  }, [menu]);
  useDismiss(menu, onDone);
  const close = (): void => {
    const { current } = opener;
    if (current instanceof HTMLElement || current instanceof SVGElement) {
      current.focus({ preventScroll: true });
    }
    onDone();
  };
  const onKeyDown = (event: KeyboardEvent<HTMLButtonElement>): void => {
    if (event.key === 'Escape') close();
    const step = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 }[event.key];
    if (step === undefined || items.length < 2) return;
    event.preventDefault();
    const buttons = [...(menu.current?.querySelectorAll('button') ?? [])];
    buttons.at((buttons.indexOf(event.currentTarget) + step) % buttons.length)?.focus();
  };
  return (
    <fieldset
      ref={menu}
      className="map-menu"
      style={{ left, top }}
      aria-label={action.menu}
      data-many={more.length > 0 ? '' : undefined}
      data-kind={kind}
    >
      {more.length > 0 && action.menu !== undefined && (
        <p className="map-menu-title" aria-hidden="true">
          {action.menu}
        </p>
      )}
      {items.map((each, i) => (
        <button
          key={i}
          type="button"
          className="map-cable-action"
          onPointerDown={(event) => {
            event.stopPropagation();
            pressed.current = true;
          }}
          onClick={({ detail }) => {
            // Ignore a pointer click that did not start on the menu. Keyboard clicks have a `detail` of 0.
            if (detail > 0 && !pressed.current) return;
            close();
            each.act();
          }}
          onBlur={({ relatedTarget }) => {
            // The tap that opens the menu also fires an emulated mousedown, which moves focus to the tapped map
            // element. Do not close the menu when focus moves there.
            const there =
              relatedTarget?.closest('.map-menu, [data-host], [data-fibre], [data-client]') ?? null;
            if (relatedTarget !== null && there === null) onDone();
          }}
          onKeyDown={onKeyDown}
        >
          {each.label}
        </button>
      ))}
    </fieldset>
  );
}
