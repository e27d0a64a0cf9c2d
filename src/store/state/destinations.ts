/** The header's navigation targets and their URLs. */
import type { Panel, State } from './state.ts';

/** Panels that act as pages, mapped to their query parameter. Each gets its own history entry. */
export const PAGES = {
  systems: 'systems',
  learn: 'learn',
  laboratory: 'lab',
  glossary: 'glossary',
} as const;
export type PagePanel = keyof typeof PAGES;

/** The playground's maps, mapped to the query parameter that starts each fresh. */
export const PLAYGROUNDS = { mumbai: 'playground', india: 'india' } as const;
export type Playground = keyof typeof PLAYGROUNDS;

export const isPage = (panel: Panel | null): panel is PagePanel => panel !== null && panel in PAGES;

function namedIn<Id extends string>(search: string, all: Readonly<Record<Id, string>>): Id | null {
  const query = new URLSearchParams(search);
  return (Object.keys(all) as Id[]).find((id) => query.has(all[id])) ?? null;
}

export const pageIn = (search: string): PagePanel | null => namedIn(search, PAGES);
export const playgroundIn = (search: string): Playground | null => namedIn(search, PLAYGROUNDS);

/** True for a playground map. The other built-in scenarios script their own clients. */
export const isPlayground = ({ scenario }: State['run']): boolean =>
  typeof scenario === 'string' && Object.hasOwn(PLAYGROUNDS, scenario);

/** The current playground map. Null in the opening, a lesson, a system or a custom scenario. */
export function playgroundOf({ run, openingStep, lesson }: State): Playground | null {
  return isPlayground(run) && openingStep === null && lesson === null
    ? (run.scenario as Playground)
    : null;
}
