/** Preloads the system page's code and messages while the gallery is open, so that a system opens at once. */
import { BUILT_IN_SYSTEMS } from '../../../content/systems/index.ts';
import { focusOf } from '../../../app/run/focus.ts';
import type { ShellContext } from '../../../kit/context.ts';
import { preload } from '../../../kit/lazy.ts';
import { loadFlows } from '../../../wording/use-flows.ts';
import { loadSystemStage } from './load-stage.ts';

/** Preloads the code for a system's page. Failures are ignored, since a chunk is fetched again when it is needed. */
export async function fetchSystem({
  words,
  language,
}: Pick<ShellContext, 'words' | 'language'>): Promise<void> {
  await Promise.allSettled([
    import('../sheet/system-panel.tsx'),
    preload(loadSystemStage, language),
    import('../../../screen/mode/focus-selector.tsx'),
    import('../../../views/mechanism/mechanism-view.tsx'),
    import('../../../screen/phones/flow-phone.tsx'),
    import('../../../screen/map/service-signs.ts'),
    import('../../../views/systems/system-names.ts'),
    preload(loadFlows, language),
    import('../../../i18n/datatypes/page/index.ts').then(({ wordsAbout }) =>
      Promise.all(
        BUILT_IN_SYSTEMS.map(({ scenario }) =>
          wordsAbout(words, language, focusOf(scenario).valueKind),
        ),
      ),
    ),
  ]);
}
