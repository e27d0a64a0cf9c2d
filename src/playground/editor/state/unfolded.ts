import type { StoreApi } from 'zustand/vanilla';
import type { Scenario } from '../../../engine/internal.ts';
import { ENTITY_LIST_FIELDS } from '../draft/edits.ts';

export interface ExpansionState {
  readonly expandedPaths: ReadonlySet<string>;
  /** Path of the field to focus once it is rendered. */
  readonly pathToFocus: string | null;
}

/**
 * Maps top-level scenario fields to the editor sections that show them. A field is listed only if
 * it has no section of its own.
 */
const SECTIONS: Readonly<Record<string, string>> = {
  name: 'whole',
  duration: 'whole',
  detectionDelay: 'whole',
  transport: 'whole',
  paths: 'fibres',
  crossRegionDelay: 'fibres',
  crowd: 'clients',
};

/** Returns the name of the editor section that shows the field at `path`. */
export function sectionOf(path: string): string {
  const [first = ''] = path.split('.');
  return Object.hasOwn(SECTIONS, first) ? SECTIONS[first]! : first;
}

/** The scenario's fields that the editor shows as lists of collapsible items. */
export const ITEM_LIST_FIELDS = [...Object.values(ENTITY_LIST_FIELDS), 'timeline'] as const;
export type ItemListField = (typeof ITEM_LIST_FIELDS)[number];
const isListed = (list: string): list is ItemListField =>
  ITEM_LIST_FIELDS.some((field) => field === list);

const identity = (item: object): string => ('id' in item ? String(item.id) : JSON.stringify(item));

/**
 * Returns the paths of the list items that stay expanded when `draft` becomes `next`. A path such
 * as `hosts.2` contains the item's index, so an item collapses if its index changes.
 */
export function expandedPathsAfterEdit(
  unfolded: ReadonlySet<string>,
  draft: Scenario,
  next: Scenario,
): ReadonlySet<string> {
  const keepsIndex = (path: string): boolean => {
    const [list = '', item] = path.split('.');
    if (item === undefined || !isListed(list)) return true;
    const before: readonly object[] = draft[list];
    const after: readonly object[] = next[list];
    if (before.length === after.length) return true;
    const moved = before.findIndex(
      (entry, i) => !after[i] || identity(entry) !== identity(after[i]),
    );
    return moved < 0 || Number(item) < moved;
  };
  const left = [...unfolded].filter(keepsIndex);
  return left.length === unfolded.size ? unfolded : new Set(left);
}

export interface ExpansionActions {
  readonly setExpanded: (path: string, open: boolean) => void;
  /** Collapses the editor's list items but leaves their sections open. Called when another scenario is loaded. */
  readonly collapseItems: () => void;
  /** Expands the section and item that contain a field, and focuses the field. */
  readonly revealField: (path: string) => void;
  /** Expands and focuses a newly added item, collapsing the others in its list. */
  readonly revealNewItem: (item: string) => void;
  readonly clearPathToFocus: () => void;
}

export function createExpansionActions({
  setState,
}: Pick<StoreApi<ExpansionState>, 'setState'>): ExpansionActions {
  return {
    setExpanded: (path, open) =>
      setState((now) => {
        if (now.expandedPaths.has(path) === open) return now;
        const next = new Set(now.expandedPaths);
        if (open) next.add(path);
        else next.delete(path);
        return { expandedPaths: next };
      }),
    collapseItems: () =>
      setState(({ expandedPaths }) => ({
        expandedPaths: new Set([...expandedPaths].filter((path) => !path.includes('.'))),
      })),
    revealField: (path) =>
      setState(({ expandedPaths }) => {
        const [list, item] = path.split('.');
        const within = [sectionOf(path), ...(item === undefined ? [] : [`${list}.${item}`])];
        return { pathToFocus: path, expandedPaths: new Set([...expandedPaths, ...within]) };
      }),
    revealNewItem: (item) =>
      setState(({ expandedPaths }) => {
        const list = sectionOf(item);
        const others = [...expandedPaths].filter((path) => !path.startsWith(`${list}.`));
        return { pathToFocus: item, expandedPaths: new Set([...others, list, item]) };
      }),
    clearPathToFocus: () => setState({ pathToFocus: null }),
  };
}
