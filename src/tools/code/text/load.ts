import { catalogueLoader } from '../../../ui/text/catalogue.ts';
import type { CodeMessages } from './en.ts';

export interface TextProps {
  readonly text: CodeMessages;
}

export const loadCodePageText = catalogueLoader({
  en: () => import('./en.ts'),
  'hi-Latn': () => import('./hi-latn.ts'),
  hi: () => import('./hi.ts'),
});
