/** Loaders for the translation catalogues fetched on demand. Each language of a catalogue is a separate chunk. */
import type { ValueKind } from './datatypes/record.ts';
import type { Language } from './load.ts';

/**
 * A translation module. It exports either its messages (as `en`, `hiLatn` or `hi`) or a function `about` that builds
 * them for a kind of stored value, such as rupees or seats.
 */
type CatalogueFile<T> =
  | { readonly about: (kind: ValueKind) => T }
  | { readonly about?: never; readonly en: T }
  | { readonly about?: never; readonly hiLatn: T }
  | { readonly about?: never; readonly hi: T };

/** The `__NO_SIDE_EFFECTS__` annotation lets the bundler drop unused loaders. */
/* @__NO_SIDE_EFFECTS__ */
function catalogueLoader<T>(files: Readonly<Record<Language, () => Promise<CatalogueFile<T>>>>) {
  return async (language: Language, kind: ValueKind = 'rupees'): Promise<T> => {
    const file = await files[language]();
    if (file.about) return file.about(kind);
    return 'en' in file ? file.en : 'hi' in file ? file.hi : file.hiLatn;
  };
}

export const loadBugMessages = catalogueLoader({
  en: () => import('./bugs/en.ts'),
  'hi-Latn': () => import('./bugs/hi-latn.ts'),
  hi: () => import('./bugs/hi.ts'),
});

export const loadCity = catalogueLoader({
  en: () => import('./city/en.ts'),
  'hi-Latn': () => import('./city/hi-latn.ts'),
  hi: () => import('./city/hi.ts'),
});

export const loadCompareMessages = catalogueLoader({
  en: () => import('./compare/en.ts'),
  'hi-Latn': () => import('./compare/hi-latn.ts'),
  hi: () => import('./compare/hi.ts'),
});

export const loadControls = catalogueLoader({
  en: () => import('./controls/en.ts'),
  'hi-Latn': () => import('./controls/hi-latn.ts'),
  hi: () => import('./controls/hi.ts'),
});

export const loadDashboard = catalogueLoader({
  en: () => import('./dashboard/en.ts'),
  'hi-Latn': () => import('./dashboard/hi-latn.ts'),
  hi: () => import('./dashboard/hi.ts'),
});

export const loadDecide = catalogueLoader({
  en: () => import('./decide/en.ts'),
  'hi-Latn': () => import('./decide/hi-latn.ts'),
  hi: () => import('./decide/hi.ts'),
});

export const loadDecisions = catalogueLoader({
  en: () => import('./decisions/en.ts'),
  'hi-Latn': () => import('./decisions/hi-latn.ts'),
  hi: () => import('./decisions/hi.ts'),
});

export const loadEditor = catalogueLoader({
  en: () => import('./editor/en.ts'),
  'hi-Latn': () => import('./editor/hi-latn.ts'),
  hi: () => import('./editor/hi.ts'),
});

export const loadFaultMessages = catalogueLoader({
  en: () => import('./faults/en.ts'),
  'hi-Latn': () => import('./faults/hi-latn.ts'),
  hi: () => import('./faults/hi.ts'),
});

export const loadFlowWords = catalogueLoader({
  en: () => import('./flows/en.ts'),
  'hi-Latn': () => import('./flows/hi-latn.ts'),
  hi: () => import('./flows/hi.ts'),
});

export const loadGallery = catalogueLoader({
  en: () => import('./gallery/en.ts'),
  'hi-Latn': () => import('./gallery/hi-latn.ts'),
  hi: () => import('./gallery/hi.ts'),
});

export const loadGlossary = catalogueLoader({
  en: () => import('./glossary/en.ts'),
  'hi-Latn': () => import('./glossary/hi-latn.ts'),
  hi: () => import('./glossary/hi.ts'),
});

export const loadGrid = catalogueLoader({
  en: () => import('./grid/en.ts'),
  'hi-Latn': () => import('./grid/hi-latn.ts'),
  hi: () => import('./grid/hi.ts'),
});

export const loadInspect = catalogueLoader({
  en: () => import('./inspect/en.ts'),
  'hi-Latn': () => import('./inspect/hi-latn.ts'),
  hi: () => import('./inspect/hi.ts'),
});

export const loadInside = catalogueLoader({
  en: () => import('./inspector/en/index.ts'),
  'hi-Latn': () => import('./inspector/hi-latn/index.ts'),
  hi: () => import('./inspector/hi/index.ts'),
});

export const loadJudge = catalogueLoader({
  en: () => import('./consistency/en.ts'),
  'hi-Latn': () => import('./consistency/hi-latn.ts'),
  hi: () => import('./consistency/hi.ts'),
});

export const loadLaboratory = catalogueLoader({
  en: () => import('./laboratory/en.ts'),
  'hi-Latn': () => import('./laboratory/hi-latn.ts'),
  hi: () => import('./laboratory/hi.ts'),
});

export const loadLearn = catalogueLoader({
  en: () => import('./learn/all-en.ts'),
  'hi-Latn': () => import('./learn/all-hi-latn.ts'),
  hi: () => import('./learn/all-hi.ts'),
});

export const loadLegendWords = catalogueLoader({
  en: () => import('./legend/en.ts'),
  'hi-Latn': () => import('./legend/hi-latn.ts'),
  hi: () => import('./legend/hi.ts'),
});

export const loadMeters = catalogueLoader({
  en: () => import('./meters/en.ts'),
  'hi-Latn': () => import('./meters/hi-latn.ts'),
  hi: () => import('./meters/hi.ts'),
});

export const loadOperate = catalogueLoader({
  en: () => import('./operate/en.ts'),
  'hi-Latn': () => import('./operate/hi-latn.ts'),
  hi: () => import('./operate/hi.ts'),
});

export const loadPanels = catalogueLoader({
  en: () => import('./panels/en.ts'),
  'hi-Latn': () => import('./panels/hi-latn.ts'),
  hi: () => import('./panels/hi.ts'),
});

export const loadPolicyMessages = catalogueLoader({
  en: () => import('./policy/en.ts'),
  'hi-Latn': () => import('./policy/hi-latn.ts'),
  hi: () => import('./policy/hi.ts'),
});

export const loadPresenterMessages = catalogueLoader({
  en: () => import('./presenter/en.ts'),
  'hi-Latn': () => import('./presenter/hi-latn.ts'),
  hi: () => import('./presenter/hi.ts'),
});

export const loadProblems = catalogueLoader({
  en: () => import('./problems/en.ts'),
  'hi-Latn': () => import('./problems/hi-latn.ts'),
  hi: () => import('./problems/hi.ts'),
});

export const loadProof = catalogueLoader({
  en: () => import('./proof/en.ts'),
  'hi-Latn': () => import('./proof/hi-latn.ts'),
  hi: () => import('./proof/hi.ts'),
});

export const loadRecords = catalogueLoader({
  en: () => import('./history-io/en.ts'),
  'hi-Latn': () => import('./history-io/hi-latn.ts'),
  hi: () => import('./history-io/hi.ts'),
});

export const loadShare = catalogueLoader({
  en: () => import('./share/en.ts'),
  'hi-Latn': () => import('./share/hi-latn.ts'),
  hi: () => import('./share/hi.ts'),
});

export const loadSpaceTime = catalogueLoader({
  en: () => import('./space-time/en.ts'),
  'hi-Latn': () => import('./space-time/hi-latn.ts'),
  hi: () => import('./space-time/hi.ts'),
});

export const loadTime = catalogueLoader({
  en: () => import('./timeline/en.ts'),
  'hi-Latn': () => import('./timeline/hi-latn.ts'),
  hi: () => import('./timeline/hi.ts'),
});

export const loadTrack = catalogueLoader({
  en: () => import('./track/en.ts'),
  'hi-Latn': () => import('./track/hi-latn.ts'),
  hi: () => import('./track/hi.ts'),
});

export const loadWork = catalogueLoader({
  en: () => import('./my-work/en.ts'),
  'hi-Latn': () => import('./my-work/hi-latn.ts'),
  hi: () => import('./my-work/hi.ts'),
});

export const loadTunable = catalogueLoader({
  en: () => import('./tunable/en.ts'),
  'hi-Latn': () => import('./tunable/hi-latn.ts'),
  hi: () => import('./tunable/hi.ts'),
});

export const loadBlockWords = catalogueLoader({
  en: () => import('./blocks/en.ts'),
  'hi-Latn': () => import('./blocks/hi-latn.ts'),
  hi: () => import('./blocks/hi.ts'),
});
