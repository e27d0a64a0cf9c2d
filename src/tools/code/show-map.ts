/**
 * Scrolls the map into view, because on a phone it is below the editor. It waits for one frame,
 * since the map may be hidden until the next render.
 */
export function scrollMapIntoView(): void {
  requestAnimationFrame(() =>
    document.querySelector('.stage > .map')?.scrollIntoView({ block: 'nearest' }),
  );
}
