/** Adapts UI text to the displayed key's data type: a train's delay, say, is in minutes, not rupees. */
import { useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/shallow';
import { CHANGES, focusOf } from '../../app/run/focus.ts';
import type { StoredValueKind } from '../../app/run/focus.ts';
import type { Messages } from '../../i18n/en.ts';
import { count } from '../../i18n/format.ts';
import type { ShellContext } from '../../kit/context.ts';
import { storyTime } from './story-clock.ts';
import { kilometresAt } from './track-position.ts';

/** Wording that shows values as plain numbers, used until the scenario's own wording has loaded. */
const bare = (words: Messages): Messages => ({
  ...words,
  outcome: { ...words.outcome, sees: ({ valueSeen }) => count(valueSeen) },
});

/** Maps a kind of value that has a unit, such as minutes, to its unitless equivalent. `rupees` is returned unchanged. */
const withoutUnit = (valueKind: StoredValueKind): StoredValueKind =>
  CHANGES[valueKind] === null || valueKind === 'rupees'
    ? valueKind
    : CHANGES[valueKind] === 'set'
      ? 'board'
      : 'count';

export function useFocusedShell(shell: ShellContext): ShellContext {
  const { app, words: from, language, system } = shell;
  const [unit, darkens, view, holdsTime] = useStore(
    app.store,
    useShallow(({ scenario }) => {
      const { valueKind, settings, service, key } = focusOf(scenario);
      // The stored values are timestamps if a client of this service writes timestamps. Also check the strategies
      // (`strategies`), since a side-by-side run may use one that turns this on.
      const isTime =
        scenario.clients.some((one) => one.service === service && one.workload?.writesTime) ||
        Object.values(scenario.strategies ?? {})
          .flat()
          .some(({ path }) => path.endsWith('.writesTime'));
      return [
        valueKind,
        settings.dynamo?.maxAge !== undefined,
        `${service}.${key}`,
        isTime,
      ] as const;
    }),
  );
  const [value, write, read, noun] = ['value', 'write', 'read', 'noun'].map(
    (part) => system?.text[`${part}.${view}`],
  );
  const storedKind = system?.record.text && value !== undefined ? withoutUnit(unit) : unit;
  const clock = holdsTime && storedKind === 'board' ? system?.record.clock : undefined;
  const tracked = holdsTime && system?.record.track ? system.record : undefined;
  const subject = useMemo(() => ({ from, valueKind: storedKind }), [from, storedKind]);
  // `words` is null if the messages failed to load.
  const [loaded, setLoaded] = useState<{
    subject: object;
    darkens: boolean;
    words: Messages | null;
  }>();
  useEffect(() => {
    if (storedKind === 'rupees') return undefined;
    let wanted = true;
    // If the system's values are timestamps in milliseconds, show them as times of day.
    const asTime = clock && ((n: number) => (n < 1000 ? count(n) : storyTime(clock, n * 1000)));
    const format = tracked ? (n: number) => kilometresAt(tracked, n) : asTime;
    void import('../../i18n/datatypes/page/index.ts')
      .then(({ wordsAbout }) =>
        wordsAbout(from, language, storedKind, darkens, { value, write, read, noun, format }),
      )
      .catch(() => null)
      .then((words) => wanted && setLoaded({ subject, darkens, words }));
    return () => {
      wanted = false;
    };
  }, [subject, from, language, storedKind, darkens, value, write, read, noun, clock, tracked]);
  if (storedKind === 'rupees') return shell;
  // A change of strategy leaves the unit as it is, so the earlier wording serves until the new one has loaded.
  const here = loaded?.subject === subject;
  return {
    ...shell,
    valueKind: storedKind,
    words: (here && loaded.words) || bare(from),
    isTextLoading: !here || loaded.darkens !== darkens,
  };
}
