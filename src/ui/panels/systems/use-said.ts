/** What a system says of what it shows by itself: what to watch, and then what came of it. */
import { useEffect } from 'react';
import type { Scenario } from '../../../engine/index.ts';
import type { System } from '../../../store/run/gallery.ts';
import { GALLERY } from '../../../store/run/gallery.ts';
import { lookedAt } from '../../../store/run/looked.ts';
import { SYSTEM_WORDS } from '../../../words/all-systems.ts';
import { loadGallery } from '../../../words/load-gallery.ts';
import { useActions, useApp, useScreen, useShell } from '../../base/context.ts';
import { useLate } from '../../base/late.ts';

type Numbers = ReturnType<System['told']>;

/** Counted from the whole run, of which the page hears only what it shows; null: not counted yet. */
export function useNumbers(wanted = true): Numbers | null {
  const { travel } = useActions();
  useEffect(() => {
    if (!wanted) return undefined;
    travel({ kind: 'outcome', wanted: true });
    return () => travel({ kind: 'outcome', wanted: false });
  }, [travel, wanted]);
  return useApp(({ travels }) => (wanted ? (travels?.outcome ?? null) : null));
}

/** Somebody has chosen to see something else than what is spoken of. */
function looksAway(scenario: Scenario, id: string | undefined): boolean {
  const system = GALLERY.find((one) => one.scenario.name === scenario.name);
  const sight = system?.oldTries.find((one) => one.id === id)?.sight;
  const { service, key } = lookedAt(scenario);
  return sight !== undefined && (sight.service !== service || sight.key !== key);
}

/** Null: nothing is shown, or what came of it is not counted yet. */
export function useSaid(): string | null {
  const { language } = useShell();
  const showing = useScreen((screen) => screen.showing);
  const room = useScreen((screen) => screen.room);
  const says = useLate(loadGallery);
  const name = useApp(({ scenario }) => scenario.name);
  // Elsewhere the panel tells it.
  const numbers = useNumbers(room && showing?.over === true);
  const isOnItsWay = useApp(({ replaying }) => replaying !== null);
  const isElsewhere = useApp(({ scenario }) => looksAway(scenario, showing?.id));
  const gallery = SYSTEM_WORDS[name]?.[language].gallery;
  const one = showing && gallery?.tries[showing.id];
  if (!one || !says) return null;
  if (!showing.over) {
    if (isElsewhere) return null;
    // On the way to where it begins nothing of it is to be seen.
    if (isOnItsWay) return one.title;
    return showing.turn === 0 ? says.shown(one) : one.turns![showing.turn - 1]!;
  }
  return numbers && (one.came ?? gallery.end)(numbers);
}
