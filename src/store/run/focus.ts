/** Re-exports the focus selectors for the UI. */
export {
  CHANGES,
  isAbout,
  valueKindOfKey,
  focusOf,
  withFocus,
  focusOptions,
} from '../../worker/shared/focus.ts';
import type { Phone } from '../../worker/shared/slice-types.ts';

/** True if the phone is waiting for a reply, whether for the focused key or another. */
export const isWaiting = ({ last, waits }: Phone): boolean => last?.outcome === null || !!waits;

export type { StoredValueKind, Focus } from '../../worker/shared/focus.ts';
