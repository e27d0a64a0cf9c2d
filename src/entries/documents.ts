import { essayDocument, figureDocument } from '../course/documents.ts';
import type { AlternateEntryPoint } from '../ui/kit/feature.ts';

/** The pages that load the app's script but do not show the app, such as the essay. */
export const STANDALONE_DOCUMENTS: readonly AlternateEntryPoint[] = [
  // `main.tsx` starts the first entry whose `isOpen` returns true. If there is none, it starts the
  // app.
  essayDocument,
  figureDocument,
];
