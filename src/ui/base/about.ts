/** The page speaks of what is looked at: minutes are no rupees, and nobody pays at a station's board. */
import { useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/shallow';
import { CHANGES, lookedAt } from '../../store/run/looked.ts';
import type { KeptName } from '../../store/run/looked.ts';
import type { Messages } from '../../words/en.ts';
import { count } from '../../words/format.ts';
import type { ShellContext } from './context.ts';

/** Until its sentences are here: numbers by themselves, which are not wrong. */
const bare = (words: Messages): Messages => ({
  ...words,
  outcome: { ...words.outcome, sees: ({ sees }) => count(sees) },
});

/** The kind with the same acts and no unit, so that no panel calls a teacher's runs minutes. */
const withoutUnit = (kept: KeptName): KeptName =>
  CHANGES[kept] === null || kept === 'rupees' ? kept : CHANGES[kept] === 'set' ? 'board' : 'count';

export function useAbout(shell: ShellContext): ShellContext {
  const { app, words: from, language, system } = shell;
  const [unit, darkens, view] = useStore(
    app.store,
    useShallow(({ scenario }) => {
      const { kept, settings, service, key } = lookedAt(scenario);
      return [kept, settings.dynamo?.darkAfter !== undefined, `${service}.${key}`] as const;
    }),
  );
  const [value, write, read, noun] = ['value', 'write', 'read', 'noun'].map(
    (part) => system?.text[`${part}.${view}`],
  );
  const kept = system?.record.text && value !== undefined ? withoutUnit(unit) : unit;
  const subject = useMemo(() => ({ from, kept, darkens }), [from, kept, darkens]);
  // `words` is null if they could not be fetched.
  const [loaded, setLoaded] = useState<{ subject: object; words: Messages | null }>();
  useEffect(() => {
    if (kept === 'rupees') return undefined;
    let wanted = true;
    void import('../../words/kept/page/index.ts')
      .then(({ wordsAbout }) =>
        wordsAbout(from, language, kept, darkens, { value, write, read, noun }),
      )
      .catch(() => null)
      .then((words) => wanted && setLoaded({ subject, words }));
    return () => {
      wanted = false;
    };
  }, [subject, from, language, kept, darkens, value, write, read, noun]);
  if (kept === 'rupees') return shell;
  const here = loaded?.subject === subject;
  return { ...shell, kept, words: (here && loaded.words) || bare(from), wordless: !here };
}
