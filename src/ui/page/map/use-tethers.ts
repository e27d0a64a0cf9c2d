import { useEffect, useState } from 'react';
import type { RefObject } from 'react';
import { useApp } from '../../base/context.ts';
import type { Tether } from '../../map/map-people.tsx';
import { PHONES } from './use-map-surroundings.ts';

const clientOf = (target: EventTarget | null): string | null =>
  target instanceof Element
    ? (target.closest<HTMLElement>(PHONES)?.dataset['client'] ?? null)
    : null;

/**
 * Chooses which clients get a line from their panel to their map marker: those hovered, focused or awaiting a reply. In
 * the guided intro, or with only one client, all do.
 */
export function useTethers(
  map: RefObject<HTMLElement | null>,
  all: readonly Tether[],
): readonly Tether[] {
  const isOpening = useApp(({ openingStep }) => openingStep !== null);
  const waiting = useApp(({ slice }) =>
    JSON.stringify(
      slice.phones.filter(({ last }) => last?.outcome === null).map(({ client }) => client),
    ),
  );
  const [attended, setAttended] = useState<string | null>(null);
  useEffect(() => {
    const stage = map.current?.closest('.stage');
    const attend = ({ target }: Event): void => setAttended(clientOf(target));
    const types = ['pointerover', 'focusin'];
    for (const type of types) stage?.addEventListener(type, attend);
    return () => types.forEach((type) => stage?.removeEventListener(type, attend));
  }, [map]);
  if (isOpening || all.length === 1) return all;
  const shown = [attended, ...(JSON.parse(waiting) as string[])];
  return all.filter(({ client }) => shown.includes(client));
}
