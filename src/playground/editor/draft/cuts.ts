import { partitionSidesOf } from '../../../engine/internal.ts';
import type { NamedCut, Scenario } from '../../../engine/internal.ts';

type Group = NamedCut['groups'][number];

const countShared = (a: readonly string[], b: readonly string[]): number =>
  a.filter((host) => b.includes(host)).length;
const haveSameMembers = (a: readonly string[], b: readonly string[]): boolean =>
  a.length === b.length && countShared(a, b) === a.length;

/** One side of a network partition. */
export interface CutSide {
  readonly hosts: readonly string[];
  /**
   * The index of this side in the partition's `groups`, which hold the sides' names. Null if this
   * side has no entry there.
   */
  readonly groupIndex: number | null;
}

/**
 * Returns the sides into which a cut splits the network, smallest first. Returns a single side if
 * the uncut fibres still connect all hosts.
 */
export function sidesOfNamedCut(draft: Scenario, { fibres, groups }: NamedCut): CutSide[] {
  return partitionSidesOf(draft, fibres)
    .map(({ hosts }) => {
      const group = groups.findIndex((candidate) => haveSameMembers(candidate.hosts, hosts));
      return { hosts, groupIndex: group < 0 ? null : group };
    })
    .sort((a, b) => a.hosts.length - b.hosts.length);
}

/** Names one side of a partition. An empty name restores the default label, which is made from the side's sites. */
export function withSideName(
  cut: NamedCut,
  { hosts, groupIndex }: CutSide,
  name: string,
): NamedCut {
  const named = { name, hosts: [...hosts] };
  if (groupIndex === null) {
    if (name === '') return cut;
    const groups = [...cut.groups, named].sort((a, b) => a.hosts.length - b.hosts.length);
    return { ...cut, groups };
  }
  return { ...cut, groups: cut.groups.toSpliced(groupIndex, 1, ...(name === '' ? [] : [named])) };
}

const isSide = (group: Group, sides: readonly CutSide[]): boolean =>
  sides.some(({ hosts }) => haveSameMembers(hosts, group.hosts));

/**
 * Carries the names of a partition's old sides (`groups`) over to its new `sides`. Each new side is
 * named after the old side with which it shares the most hosts.
 */
function carryOverNames(groups: readonly Group[], sides: readonly CutSide[]): Group[] {
  const pairs = groups
    .flatMap((group) => sides.map((side) => ({ group, side })))
    .map((pair) => ({ ...pair, both: countShared(pair.group.hosts, pair.side.hosts) }))
    .filter(({ both }) => both > 0)
    .sort((a, b) => b.both - a.both);
  const named = new Map<CutSide, Group>();
  for (const { group, side } of pairs) {
    if (!named.has(side) && ![...named.values()].includes(group)) named.set(side, group);
  }
  return sides.flatMap((side) => {
    const group = named.get(side);
    return group ? [{ name: group.name, hosts: [...side.hosts] }] : [];
  });
}

const TOPOLOGY_FIELDS = ['sites', 'fibres', 'hosts', 'cuts'] as const;

/**
 * Updates the sides of the draft's cuts (predefined partitions) after a topology edit. A cut is
 * left unchanged if it no longer splits the network, or if its sides were already wrong before the
 * edit.
 */
export function syncCutSides(before: Scenario, after: Scenario): Scenario {
  if (TOPOLOGY_FIELDS.every((list) => before[list] === after[list])) return after;
  const cuts = after.cuts.map((cut) => {
    const was = before.cuts.find(({ id }) => id === cut.id);
    const sides = sidesOfNamedCut(after, cut);
    const validGroups = cut.groups.filter((group) => isSide(group, sides));
    if (!was || validGroups.length === cut.groups.length || sides.length < 2) return cut;
    const old = sidesOfNamedCut(before, was);
    if (old.length > 1 && !was.groups.every((group) => group.sites ?? isSide(group, old)))
      return cut;
    const groups = haveSameMembers(was.fibres, cut.fibres)
      ? carryOverNames(cut.groups, sides)
      : validGroups;
    return { ...cut, groups };
  });
  return cuts.every((cut, i) => cut === after.cuts[i]) ? after : { ...after, cuts };
}

/**
 * Creates a cut (a predefined partition) that isolates one site: the first site that has hosts and
 * no cut of its own yet. Returns null if the draft has no fibres.
 */
export function newCut(draft: Scenario): NamedCut | null {
  const taken = new Set(draft.cuts.map(({ id }) => id));
  const site = draft.sites.find(
    ({ id }) => !taken.has(id) && draft.hosts.some((host) => host.site === id),
  )?.id;
  const around = draft.fibres.filter(({ a, b }) => a === site || b === site);
  const fibres = (around.length > 0 ? around : draft.fibres.slice(0, 1)).map(({ id }) => id);
  if (fibres.length === 0) return null;
  let n = 1;
  while (taken.has(`cut-${n}`)) n += 1;
  return { id: around.length > 0 && site !== undefined ? site : `cut-${n}`, fibres, groups: [] };
}
