/** What the page shows of a system besides its run comes while the gallery is read: opening one waits for no file. */
import { BUILT_IN_SYSTEMS } from '../../../engine/internal.ts';
import { lookedAt } from '../../../store/run/looked.ts';
import type { ShellContext } from '../../base/context.ts';

/** What cannot be fetched now is asked for again when it is needed. */
export async function fetchSystem({
  words,
  language,
}: Pick<ShellContext, 'words' | 'language'>): Promise<void> {
  await Promise.allSettled([
    import('../../panels/systems/system-panel.tsx'),
    import('./story.tsx'),
    import('../mode/sight.tsx'),
    import('../own.ts').then(({ loadOwn }) => loadOwn('payments', words, language)),
    import('../own.ts').then(({ loadOwn }) => loadOwn('bill', words, language)),
    import('../../../words/kept/page/index.ts').then(({ wordsAbout }) =>
      Promise.all(
        BUILT_IN_SYSTEMS.map(({ scenario }) =>
          wordsAbout(words, language, lookedAt(scenario).kept),
        ),
      ),
    ),
  ]);
}
