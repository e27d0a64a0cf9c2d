export {
  shardsOf,
  CHANGES,
  isAbout,
  valueKindOfKey,
  focusOf,
  withFocus,
  focusOptions,
} from '../../worker/shared/focus.ts';
import type { Phone } from '../../worker/shared/summary-types.ts';

/** True if the client is waiting for a reply, whether for the displayed key or another. */
export const isWaiting = ({ lastOperation, awaitsOtherKey }: Phone): boolean =>
  lastOperation?.outcome === null || !!awaitsOtherKey;

export type { StoredValueKind, Focus } from '../../worker/shared/focus.ts';
