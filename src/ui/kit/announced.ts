/**
 * Attributes that mark text for screen readers. The announcer (`ui/shell/access/announcer.ts`)
 * watches marked elements and copies their text into the page's only polite live region. No other
 * element may be a polite live region.
 */

/**
 * When several texts change together, they are spoken in this order: the numbers, then who did
 * what, then an explanation, and last a hint on how to continue.
 */
export const ANNOUNCEMENT_ORDER = [
  'figures',
  'action',
  'earlier',
  'caption',
  'details',
  'hint',
] as const;

interface Announced {
  /** The text to speak. Defaults to the element's own text. */
  readonly text?: string;
  /**
   * If set, the text is spoken again only when the topic changes, rather than whenever the text
   * changes.
   */
  readonly topic?: string;
  readonly order?: (typeof ANNOUNCEMENT_ORDER)[number];
}

/**
 * Turns announcements off for an element. Use it on an `<output>`, which browsers announce by
 * default, or on a part of marked text that should not be spoken.
 */
export const NOT_ANNOUNCED_PROPS = { 'aria-live': 'off' } as const;

/* @__NO_SIDE_EFFECTS__ */
export const announcementProps = ({ text = '', topic, order }: Announced) => ({
  ...NOT_ANNOUNCED_PROPS,
  'data-announced': text,
  'data-announced-topic': topic,
  'data-announced-order': order,
});

/** Props that make the announcer speak an element's own text whenever that text changes. */
export const ANNOUNCED_PROPS = announcementProps({});
