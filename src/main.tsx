/**
 * The browser's entry point. It registers the features listed in `entries/features.ts`, and then
 * starts the app. If the URL belongs to a standalone document, such as the essay or an embedded
 * figure, it starts that document instead.
 *
 * To follow the startup, read `start.tsx`, which renders React, and then `app/create-app.ts`, which
 * builds the store and its controllers. The simulation itself runs in a Web Worker (`worker/`), and
 * `README.md` in this folder describes the whole layout.
 */
import { installFeatures } from './ui/kit/registry.ts';
import { retryWithBackoff } from './ui/kit/retry.ts';
import { STANDALONE_DOCUMENTS } from './entries/documents.ts';
import { FEATURES } from './entries/features.ts';
import { allowPageTranslation } from './ui/shell/page-translation.ts';
import { retryStylesheets } from './ui/shell/stylesheets.ts';
import { startApp } from './start.tsx';

retryStylesheets();
allowPageTranslation();
installFeatures(FEATURES);

const standalone = STANDALONE_DOCUMENTS.find(({ isOpen }) => isOpen());
if (standalone) retryWithBackoff(standalone.start);
else startApp(document.getElementById('root')!);
