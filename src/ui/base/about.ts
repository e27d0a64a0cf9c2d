/** The page speaks of what is looked at: minutes are no rupees, and nobody pays at a station's board. */
import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/shallow';
import { lookedAt } from '../../store/run/looked.ts';
import type { OwnName } from '../../store/run/looked.ts';
import type { Messages } from '../../words/en.ts';
import { count } from '../../words/format.ts';
import type { WordsLanguage } from '../../words/language.ts';
import type { ShellContext } from './context.ts';
import type { OwnPage } from './own-page.ts';

export type LoadOwn = (name: OwnName, words: Messages, language: WordsLanguage) => Promise<OwnPage>;

interface Spoken {
  /** What they were made of, and about what. */
  readonly from: Messages;
  readonly kept: ShellContext['kept'];
  readonly darkens: boolean;
  readonly name: OwnName | undefined;
  readonly own?: OwnPage;
  /** Null: they could not be fetched. */
  readonly words: Messages | null;
}

/** Until its sentences are here: numbers by themselves, which are not wrong. */
const bare = (words: Messages): Messages => ({
  ...words,
  outcome: { ...words.outcome, sees: ({ sees }) => count(sees) },
});

export function useAbout(shell: ShellContext, loadOwn: LoadOwn): ShellContext {
  const { app, words: from, language } = shell;
  const [kept, name, darkens] = useStore(
    app.store,
    useShallow(({ scenario }) => {
      const looked = lookedAt(scenario);
      return [looked.kept, looked.own, looked.settings.dynamo?.darkAfter !== undefined] as const;
    }),
  );
  const isPlain = kept === 'rupees' && !name;
  const [spoken, setSpoken] = useState<Spoken | null>(null);
  useEffect(() => {
    if (isPlain) return undefined;
    let wanted = true;
    const coming = name
      ? loadOwn(name, from, language).then((own) => ({ own, words: own.words }))
      : import('../../words/kept/page/index.ts').then(async ({ wordsAbout }) => ({
          words: await wordsAbout(from, language, kept, darkens),
        }));
    void coming
      .catch(() => ({ words: null }))
      .then((come) => {
        if (wanted) setSpoken({ from, kept, name, darkens, ...come });
      });
    return () => {
      wanted = false;
    };
  }, [from, language, kept, name, darkens, isPlain, loadOwn]);
  if (isPlain) return shell;
  const isIt = spoken?.kept === kept && spoken.name === name && spoken.darkens === darkens;
  const here = isIt && spoken.from === from;
  // While another language is on its way its parts stay, and with them the focus.
  const own = isIt && spoken.own && { own: spoken.own };
  return { ...shell, ...own, kept, words: (here && spoken.words) || bare(from), wordless: !here };
}
