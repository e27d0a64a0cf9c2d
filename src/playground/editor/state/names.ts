import { findNameProblem, withIdRenamedInSystem } from '../../../engine/internal.ts';
import type { Problem, Scenario } from '../../../engine/internal.ts';
import { ENTITY_LIST_FIELDS, renameEntity } from '../draft/edits.ts';
import type { EntityKind } from '../draft/edits.ts';
import { areConfusableIds } from '../draft/same-name.ts';
import type { ShownNames } from '../draft/same-name.ts';
import { withServiceName, withWalletName } from './services.ts';

/**
 * A named item of the draft that other items can refer to. A wallet's name is unique only within
 * its service.
 */
export type DraftEntity =
  | { readonly kind: EntityKind | 'service'; readonly id: string }
  | { readonly kind: 'wallet'; readonly id: string; readonly serviceId: string };

function namesOf(draft: Scenario, entity: DraftEntity): readonly string[] {
  if (entity.kind === 'service') return Object.keys(draft.services);
  if (entity.kind === 'wallet') return Object.keys(draft.services[entity.serviceId]?.initial ?? {});
  return draft[ENTITY_LIST_FIELDS[entity.kind]].map(({ id }) => id);
}

/** Returns the path of the form field that holds the entity's name, such as `hosts.0.id`. */
export function nameFieldPath(draft: Scenario, entity: DraftEntity): string {
  if (entity.kind === 'service') return `services.${entity.id}.id`;
  if (entity.kind === 'wallet') return `services.${entity.serviceId}.initial.${entity.id}.id`;
  return `${ENTITY_LIST_FIELDS[entity.kind]}.${namesOf(draft, entity).indexOf(entity.id)}.id`;
}

/**
 * Renames a site, along with the hosts, fibres, region and cuts (predefined partitions) that are
 * named after it.
 */
function withPlaceName(draft: Scenario, from: string, to: string): Scenario {
  const after = (name: string): string =>
    `-${name}-`.replace(`-${from}-`, () => `-${to}-`).slice(1, -1);
  let next = renameEntity(draft, 'site', from, to);
  const renameAll = (what: EntityKind, ids: readonly string[]): void => {
    for (const id of ids) {
      const name = after(id);
      const isFree = !next[ENTITY_LIST_FIELDS[what]].some((other) => other.id === name);
      if (isFree && !findNameProblem(name, 'id')) next = renameEntity(next, what, id, name);
    }
  };
  const idsOf = (things: readonly { readonly id: string }[]): string[] =>
    things.map(({ id }) => id);
  renameAll('host', idsOf(draft.hosts.filter(({ site }) => site === from)));
  renameAll('fibre', idsOf(draft.fibres.filter(({ a, b }) => a === from || b === from)));
  renameAll('cut', idsOf(draft.cuts));
  return {
    ...next,
    sites: next.sites.map((site) => (site.region === from ? { ...site, region: to } : site)),
    cuts: next.cuts.map(({ groups, ...cut }) => ({
      ...cut,
      groups: groups.map((group) => ({ ...group, name: after(group.name) })),
    })),
  };
}

export function withEntityName(draft: Scenario, entity: DraftEntity, to: string): Scenario {
  if (entity.kind === 'site') return withPlaceName(draft, entity.id, to);
  if (entity.kind === 'service')
    return withServiceName(withIdRenamedInSystem(draft, 'service', entity.id, to), entity.id, to);
  if (entity.kind === 'wallet')
    return withWalletName(
      withIdRenamedInSystem(draft, 'key', entity.id, to),
      entity.serviceId,
      entity.id,
      to,
    );
  return renameEntity(draft, entity.kind, entity.id, to);
}

/** A typed name that is invalid or taken. The entity keeps its old name meanwhile. */
export interface InvalidName {
  readonly entity: DraftEntity;
  readonly text: string;
  /**
   * Maps ids to their display names. A new name is rejected if it could be confused with one of
   * these display names.
   */
  readonly shownAs?: ShownNames;
}

/** Revalidates a name that the editor rejected. Returns null if the name is now valid or the entity was deleted. */
export function invalidNameProblem(
  draft: Scenario,
  { entity, text, shownAs }: InvalidName,
): Problem | null {
  const names = namesOf(draft, entity);
  if (!names.includes(entity.id)) return null;
  const path = nameFieldPath(draft, entity);
  const others = names.filter((id) => id !== entity.id);
  const isShown = entity.kind !== 'wallet' && entity.kind !== 'service';
  if (names.includes(text) || (isShown && others.some((id) => areConfusableIds(id, text, shownAs))))
    return { kind: 'duplicate', path, parameters: { id: text } };
  const of = entity.kind === 'wallet' ? 'key' : entity.kind === 'service' ? 'word' : 'id';
  const problem = findNameProblem(text, of);
  return problem && { ...problem, path };
}

export const isSameEntity = (a: DraftEntity, b: DraftEntity): boolean =>
  a.kind === b.kind &&
  a.id === b.id &&
  (a.kind !== 'wallet' || b.kind !== 'wallet' || a.serviceId === b.serviceId);

/** One undo step: the draft, plus any typed names that are not valid yet. */
export interface DraftRevision {
  readonly draft: Scenario;
  readonly invalidNames: readonly InvalidName[];
}

/**
 * Retries the renames that were rejected earlier, in case an edit has made them valid. Drops those whose item no longer
 * exists.
 */
export function retryRejectedRenames({ draft, invalidNames }: DraftRevision): DraftRevision {
  let now = draft;
  const left = invalidNames.filter((invalid) => {
    if (invalidNameProblem(now, invalid)) return true;
    if (namesOf(now, invalid.entity).includes(invalid.entity.id))
      now = withEntityName(now, invalid.entity, invalid.text);
    return false;
  });
  return { draft: now, invalidNames: left };
}
