/** Size limits for one history. A file can be any size, because its histories are streamed one at a time. */
export const RECORD_LIMITS = {
  line: 64_000_000,
  /**
   * The maximum number of characters in one EDN event. It is large because a set's final read lists
   * every element.
   */
  event: 16_000_000,
  events: 500_000,
  depth: 32,
} as const;
