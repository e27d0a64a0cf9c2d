/** Attributes that can hide or disable a control, or change what is announced. */
const ATTRIBUTES = [
  'class',
  'disabled',
  'hidden',
  'inert',
  'open',
  'data-step',
  'data-takes-focus',
  'data-announced',
  'data-announced-topic',
];

export interface PageMutationWatcher {
  /** Schedules another check, even if the page does not change. */
  readonly again: () => void;
  readonly stop: () => void;
}

/**
 * Calls `check` after the DOM has changed, at most once per `intervalMs`. No timer runs while the
 * page is unchanged.
 */
export function watchPageMutations(intervalMs: number, check: () => void): PageMutationWatcher {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const again = (): void => {
    timer ??= setTimeout(() => {
      timer = undefined;
      check();
    }, intervalMs);
  };
  const observer = new MutationObserver(again);
  observer.observe(document.body, {
    subtree: true,
    childList: true,
    characterData: true,
    attributeFilter: ATTRIBUTES,
  });
  return {
    again,
    stop: () => {
      observer.disconnect();
      clearTimeout(timer);
    },
  };
}
