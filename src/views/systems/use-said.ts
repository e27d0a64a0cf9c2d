import { endingOf, readingsForEndings, type SystemText, type Try } from '../../engine/internal.ts';
import { focusOf } from '../../app/run/focus.ts';
import { loadGallery } from '../../i18n/gallery/load.ts';
import { useApp, useShell } from '../../kit/context.ts';
import { useLazy } from '../../kit/lazy.ts';
import { filled, useReadings, useSystemText } from '../../kit/system.ts';
import { isScriptOver, demoIdOf } from '../../app/player/guided.ts';

export const tryTitle = (text: SystemText | undefined, id: string): string =>
  text?.[`try.${id}`] ?? id;

/**
 * The text shown at the end of the demo `tried` or, without one, at the end of the run. Null until the metrics that it
 * quotes have been measured.
 */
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

/**
 * The running demo's caption, or its closing text once it ends. Null if no demo text applies, or if the metrics for the
 * closing text are not measured yet.
 */
export function useSaid(): string | null {
  const { system } = useShell();
  const demoId = useApp(demoIdOf);
  const captionKey = useApp(({ guided }) => guided?.caption ?? null);
  const text = useLazy(loadGallery);
  const tried = system?.record.tries?.find(({ id }) => id === demoId);
  const isOver = useApp(isScriptOver) && demoId !== null;
  const ending = useEnding(tried, isOver);
  const caption = useSystemText(tried && (captionKey ?? `try.${tried.id}.see`));
  const isOnItsWay = useApp(({ seekStatus }) => seekStatus !== null);
  // True if the user has switched to a service or key other than the one that the demo's captions describe.
  const isElsewhere = useApp(({ scenario }) => {
    const { service, key } = focusOf(scenario);
    return tried?.view !== undefined && (tried.view.service !== service || tried.view.key !== key);
  });
  if (!tried || !text) return null;
  const title = tryTitle(system?.text, tried.id);
  if (isOver) return ending === '' ? title : ending;
  if (isElsewhere) return null;
  if (isOnItsWay || caption === null) return title;
  return captionKey === null ? text.shown({ title, see: caption }) : caption;
}
