/** What the page shows of a system besides its run comes while the gallery is read: opening one waits for no file. */
import { BUILT_IN_SYSTEMS } from '../../../engine/internal.ts';
import { lookedAt } from '../../../store/run/looked.ts';
import type { ShellContext } from '../../base/context.ts';
import { fetchLate } from '../../base/late.ts';
import { loadFlows } from '../../told/use-flows.ts';

/** What cannot be fetched now is asked for again when it is needed. */
export async function fetchSystem({
  words,
  language,
}: Pick<ShellContext, 'words' | 'language'>): Promise<void> {
  await Promise.allSettled([
    import('../../panels/systems/system-panel.tsx'),
    import('./story.tsx'),
    import('../mode/sight.tsx'),
    import('../trail/trail.tsx'),
    import('../phones/flow-phone.tsx'),
    import('../map/service-signs.ts'),
    import('../../base/system-names.ts'),
    fetchLate(loadFlows, language),
    import('../../../words/kept/page/index.ts').then(({ wordsAbout }) =>
      Promise.all(
        BUILT_IN_SYSTEMS.map(({ scenario }) =>
          wordsAbout(words, language, lookedAt(scenario).kept),
        ),
      ),
    ),
  ]);
}
