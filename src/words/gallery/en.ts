/** English: the gallery of systems, and the panel of the one on screen. */

export const en = {
  title: 'Systems',
  lead: 'A database keeps more than money, and not everything needs the same mode.',
  /** Of the system on screen. */
  here: 'on screen now',
  tries: 'Try it',
  ofSystem: (p: { name: string }) => `${p.name}: Try it`,
  show: 'Show me',
  showThis: (p: { title: string }) => `Show me: ${p.title}`,
  /** While it is shown. */
  shown: (p: { title: string; see: string }) =>
    `${p.title}${p.title.endsWith('?') ? '' : '.'} ${p.see}`,
  soFar: 'This run so far',
  episode: 'Often said',
  measured: 'Measured here',
  scripted: 'The wallet, with a scripted partition',
  all: 'All systems',
};

/** What every language must provide: a missing key or parameter does not compile. */
export type GalleryMessages = typeof en;
