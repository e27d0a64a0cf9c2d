/** The languages that the UI supports. */
export type Language = 'en' | 'hi-Latn' | 'hi';
