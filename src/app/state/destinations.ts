import { descriptorOf } from './panels.ts';
import type { PanelId, State } from './state.ts';

/** The full pages, mapped to their query parameter. Each gets a browser history entry. */
export const PAGES = {
  systems: 'systems',
  learn: 'learn',
  operate: 'operate',
  decide: 'decide',
  laboratory: 'lab',
  glossary: 'glossary',
  cap: 'cap',
  interview: 'interview',
  teach: 'teach',
  tools: 'tools',
  editor: 'build',
  histories: 'check',
  work: 'work',
} as const;
export type PagePanel = keyof typeof PAGES;

/** The maps available for free play, each with the URL query parameter that starts a fresh run on it. */
export const PLAYGROUNDS = { mumbai: 'playground', india: 'india' } as const;
export type Playground = keyof typeof PLAYGROUNDS;

export const isPage = (panel: PanelId | null): panel is PagePanel =>
  panel !== null && panel in PAGES;

export const LEARN_PAGES = ['learn', 'cap', 'glossary', 'interview'] as const;
export const TOOL_PAGES = [
  'decide',
  'operate',
  'editor',
  'histories',
  'laboratory',
  'work',
] as const;

/** The page that is on screen once `panel` has opened, if `page` was before. Null stands for the run. */
export function pageBehind(panel: PanelId | null, page: PagePanel | null): PagePanel | null {
  if (panel === null || isPage(panel)) return panel;
  return descriptorOf(panel).overPage ? page : null;
}

function namedIn<Id extends string>(search: string, all: Readonly<Record<Id, string>>): Id | null {
  const query = new URLSearchParams(search);
  return (Object.keys(all) as Id[]).find((id) => query.has(all[id])) ?? null;
}

export const pageIn = (search: string): PagePanel | null => namedIn(search, PAGES);
export const playgroundIn = (search: string): Playground | null => namedIn(search, PLAYGROUNDS);

/** True if the run uses one of the built-in free-play scenarios (`PLAYGROUNDS`). */
export const isPlayground = ({ scenario }: State['run']): boolean =>
  typeof scenario === 'string' && Object.hasOwn(PLAYGROUNDS, scenario);

/** The current free-play scenario. Null in the guided intro, a lesson, a case study or a custom scenario. */
export function playgroundOf({ run, openingStep, lesson }: State): Playground | null {
  return isPlayground(run) && openingStep === null && lesson === null
    ? (run.scenario as Playground)
    : null;
}
