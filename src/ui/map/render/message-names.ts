import type { MessageDotModel } from './map-model.ts';

/** Minimum wall time (ms) for which a message's name stays on the map, even after the message arrives. */
const MIN_VISIBLE_MS = 700;
const WEIGHTS = ['hero', 'related', 'background'] as const;

/** Maps the text of each message label on the map to its last position and the time when it appeared. */
export type VisibleMessageLabels = Map<
  string,
  { readonly dot: MessageDotModel; readonly shownSince: number }
>;

/**
 * Chooses up to `most` in-flight messages to label on the map, no two with the same name. `shown` remembers the labels
 * on screen, and is updated for the wall-clock time `now`.
 */
export function chooseMessagesToLabel(
  shown: VisibleMessageLabels,
  dots: readonly MessageDotModel[],
  now: number,
  most: number,
): MessageDotModel[] {
  const named = dots.filter(({ name, isDropped }) => name !== undefined && !isDropped);
  for (const [name, { dot, shownSince }] of shown) {
    const moved = named.find(({ id }) => id === dot.id);
    if (moved) shown.set(name, { dot: moved, shownSince });
    else if (now - shownSince > MIN_VISIBLE_MS) shown.delete(name);
  }
  // Label background messages, such as heartbeats, only while no user-triggered message is in flight.
  const isBusy = dots.some(
    ({ prominence, isDropped }) =>
      (prominence === 'hero' || prominence === 'related') && !isDropped,
  );
  for (const [name, { dot }] of shown)
    if (isBusy && dot.prominence === 'background') shown.delete(name);
  for (const weight of isBusy ? WEIGHTS.slice(0, 2) : WEIGHTS) {
    for (const dot of named) {
      if (dot.prominence !== weight || shown.size >= most || shown.has(dot.name!)) continue;
      shown.set(dot.name!, { dot, shownSince: now });
    }
  }
  return [...shown.values()].map(({ dot }) => dot);
}
