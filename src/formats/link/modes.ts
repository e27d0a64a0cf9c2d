import type { Mode } from '../../engine/internal.ts';

/** Links name a mode by its position here, so this list is append-only. The engine may order its modes freely. */
export const LINK_MODES: readonly Mode[] = ['cp', 'ap', 'tunable'];
