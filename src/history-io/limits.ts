/** Size limits per history. Files are unlimited: they are streamed, and each history is discarded once checked. */
export const RECORD_LIMITS = {
  /** Maximum characters in a single-line history. */
  line: 64_000_000,
  /** Maximum characters in one EDN event. Large, because a set's final read lists every element. */
  event: 16_000_000,
  /** Maximum events per history. */
  events: 500_000,
  /** Maximum nesting depth. */
  depth: 32,
} as const;
