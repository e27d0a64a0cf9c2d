/** The sentences of a system's story: a try's captions, and the ending of a run. */
import { endingOf, readingsForEndings } from '../../../engine/internal.ts';
import type { SystemText, Try } from '../../../engine/internal.ts';
import { focusOf } from '../../../store/run/focus.ts';
import { loadGallery } from '../../../i18n/catalogues.ts';
import { useApp, useScreen, useShell } from '../../base/context.ts';
import { useLazy } from '../../base/lazy.ts';
import { filled, useReadings, useSystemText } from '../../base/system.ts';

export const titleOf = (text: SystemText | undefined, id: string): string =>
  text?.[`try.${id}`] ?? id;

/** Sums up the run on screen, after this try if there was one. Null until it is measured. */
export function useEnding(tried?: Try, wanted = true): string | null {
  const { system } = useShell();
  const values = useReadings(
    system && wanted ? readingsForEndings(system.record, tried, system.text) : [],
  );
  if (!system || !wanted || !values) return null;
  const { record, text } = system;
  return endingOf(record, tried, values)
    .map((key) => filled(text[key] ?? key, record.readings, values))
    .join(' ');
}

/** The caption of the try that is playing, or its ending. Null: there is none, or it is not measured yet. */
export function useSaid(): string | null {
  const { system } = useShell();
  const showing = useScreen((screen) => screen.showing);
  const says = useLazy(loadGallery);
  const tried = system?.record.tries?.find(({ id }) => id === showing?.id);
  const isOver = showing?.over === true;
  const ending = useEnding(tried, isOver);
  const caption = useSystemText(tried && (showing?.say ?? `try.${tried.id}.see`));
  const isOnItsWay = useApp(({ replaying }) => replaying !== null);
  // Somebody has chosen another view than the one that the captions are about.
  const isElsewhere = useApp(({ scenario }) => {
    const { service, key } = focusOf(scenario);
    return tried?.view !== undefined && (tried.view.service !== service || tried.view.key !== key);
  });
  if (!tried || !says) return null;
  const title = titleOf(system?.text, tried.id);
  if (isOver) return ending === '' ? title : ending;
  if (isElsewhere) return null;
  if (isOnItsWay || caption === null) return title;
  return showing?.say === null ? says.shown({ title, see: caption }) : caption;
}
