/**
 * Calls `then` once, when `element` comes within one viewport height of the visible area of `root`
 * (by default the window). Returns a function that stops observing.
 */
export function observeNearViewport(
  element: Element,
  then: () => void,
  root: Element | null = null,
): () => void {
  const observer = new IntersectionObserver(
    (entries) => {
      if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
      observer.disconnect();
      then();
    },
    { root, rootMargin: '100% 0px' },
  );
  observer.observe(element);
  return () => observer.disconnect();
}
