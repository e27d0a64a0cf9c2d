/** The names of a draft's things: where each stands, who else has one, and what keeps a text from being one. */
import { nameProblem } from '../../engine/index.ts';
import type { Problem, Scenario } from '../../engine/index.ts';
import { withRenamedInSystem } from '../../engine/internal.ts';
import { LISTS, renamed } from './edits.ts';
import type { Named } from './edits.ts';
import { withServiceName, withWalletName } from './services.ts';

/** Something with a name that others refer to; a wallet has its own within its service. */
export type Thing =
  | { readonly what: Named | 'service'; readonly id: string }
  | { readonly what: 'wallet'; readonly id: string; readonly service: string };

/** All names of its kind. */
function namesOf(draft: Scenario, thing: Thing): readonly string[] {
  if (thing.what === 'service') return Object.keys(draft.services);
  if (thing.what === 'wallet') return Object.keys(draft.services[thing.service]?.initial ?? {});
  return draft[LISTS[thing.what]].map(({ id }) => id);
}

/** Where its name is typed. */
export function namePath(draft: Scenario, thing: Thing): string {
  if (thing.what === 'service') return `services.${thing.id}.id`;
  if (thing.what === 'wallet') return `services.${thing.service}.initial.${thing.id}.id`;
  return `${LISTS[thing.what]}.${namesOf(draft, thing).indexOf(thing.id)}.id`;
}

/**
 * With another name for a place, and for what is called after it: its machines, cables and region, and the
 * cuts around it. People read those names beside the place's.
 */
function withPlaceName(draft: Scenario, from: string, to: string): Scenario {
  const after = (name: string): string =>
    `-${name}-`.replace(`-${from}-`, () => `-${to}-`).slice(1, -1);
  let next = renamed(draft, 'site', from, to);
  const call = (what: Named, ids: readonly string[]): void => {
    for (const id of ids) {
      const name = after(id);
      const isFree = !next[LISTS[what]].some((other) => other.id === name);
      if (isFree && !nameProblem(name, 'id')) next = renamed(next, what, id, name);
    }
  };
  const idsOf = (things: readonly { readonly id: string }[]): string[] =>
    things.map(({ id }) => id);
  call('host', idsOf(draft.hosts.filter(({ site }) => site === from)));
  call('fibre', idsOf(draft.fibres.filter(({ a, b }) => a === from || b === from)));
  call('cut', idsOf(draft.cuts));
  return {
    ...next,
    sites: next.sites.map((site) => (site.region === from ? { ...site, region: to } : site)),
    cuts: next.cuts.map(({ groups, ...cut }) => ({
      ...cut,
      groups: groups.map((group) => ({ ...group, name: after(group.name) })),
    })),
  };
}

/** With another name for it, wherever it is named. */
export function withName(draft: Scenario, thing: Thing, to: string): Scenario {
  if (thing.what === 'site') return withPlaceName(draft, thing.id, to);
  if (thing.what === 'service')
    return withServiceName(withRenamedInSystem(draft, 'service', thing.id, to), thing.id, to);
  if (thing.what === 'wallet')
    return withWalletName(
      withRenamedInSystem(draft, 'key', thing.id, to),
      thing.service,
      thing.id,
      to,
    );
  return renamed(draft, thing.what, thing.id, to);
}

/** A name that was typed and cannot be given: the draft keeps the one it has. */
export interface Stray {
  readonly thing: Thing;
  readonly text: string;
}

/** Why it cannot be given; null once it can, and for a thing that is gone. */
export function strayProblem(draft: Scenario, { thing, text }: Stray): Problem | null {
  const names = namesOf(draft, thing);
  if (!names.includes(thing.id)) return null;
  const path = namePath(draft, thing);
  if (names.includes(text)) return { kind: 'duplicate', path, parameters: { id: text } };
  const of = thing.what === 'wallet' ? 'key' : thing.what === 'service' ? 'word' : 'id';
  const problem = nameProblem(text, of);
  return problem && { ...problem, path };
}

export const sameThing = (a: Thing, b: Thing): boolean =>
  a.what === b.what &&
  a.id === b.id &&
  (a.what !== 'wallet' || b.what !== 'wallet' || a.service === b.service);

/** What is on the desk: the draft, and the names that are still to be put right. */
export interface Page {
  readonly draft: Scenario;
  readonly strays: readonly Stray[];
}

/** After an edit: names whose reason is gone are given, and those of things that are gone forgotten. */
export function settled({ draft, strays }: Page): Page {
  let now = draft;
  const left = strays.filter((stray) => {
    if (strayProblem(now, stray)) return true;
    if (namesOf(now, stray.thing).includes(stray.thing.id))
      now = withName(now, stray.thing, stray.text);
    return false;
  });
  return { draft: now, strays: left };
}
