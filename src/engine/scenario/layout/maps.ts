/**
 * Defines the layouts of the built-in maps, which are selected with the run setting `replicas`. A
 * layout says how many replicas each place on the map has. Share links store this setting and refer
 * to machines by position, so nothing here may change once it is released.
 */
import type { Run } from '../types.ts';

export const REPLICAS_SETTING_PATH = 'replicas';
export const FIRST_LEADER_SETTING_PATH = 'leader';
/** The maximum number of replicas in one place, and on the whole map. */
export const LAYOUT_LIMITS = { inPlace: 3, inAll: 9 } as const;

/** The number of replicas in each place of a map. */
export type ReplicasPerPlace = readonly number[];

/** The places of a built-in map that can hold replicas, and the map's standard layouts. */
export interface LayoutMap {
  readonly places: readonly string[];
  /** The number of replicas in each place if the run has no `replicas` setting. */
  readonly usual: number;
  /** True if each machine is a separate site (a rack), connected to its place by its own fibre. */
  readonly hasRacks: boolean;
  /**
   * The layouts that `replicas=1`, `replicas=2` and so on stand for. Each is a string with one
   * digit per place.
   */
  readonly byTotal: readonly string[];
  /**
   * The order in which places are added as the user increases the number of replicas on the page.
   * The first place is the map's centre, and has the first leader.
   */
  readonly growth?: readonly string[];
}

const MUMBAI: LayoutMap = {
  places: ['nariman-point', 'worli', 'bkc', 'andheri', 'vashi'],
  usual: 1,
  hasRacks: false,
  // The map has a predefined partition along the creek that divides the city. With these layouts,
  // that partition splits an even number of replicas in half, and leaves the majority of an odd
  // number in the north.
  byTotal: ['00100', '10010', '10011', '11110', '11111', '21111', '21121', '22121', '22221'],
  growth: ['bkc', 'worli', 'andheri', 'nariman-point', 'vashi'],
};

const INDIA: LayoutMap = {
  places: ['mumbai', 'delhi', 'bengaluru'],
  usual: 3,
  hasRacks: true,
  byTotal: ['100', '110', '111', '211', '221', '222', '322', '332', '333'],
};

const FIVE_CITIES: LayoutMap = {
  places: ['mumbai', 'delhi', 'hyderabad', 'bengaluru', 'chennai'],
  usual: 1,
  hasRacks: false,
  byTotal: ['00100', '00110', '01110', '01111', '11111', '11121', '12121', '12122', '22122'],
  growth: ['hyderabad', 'bengaluru', 'delhi', 'chennai', 'mumbai'],
};

/** The `LayoutMap` of each built-in scenario whose layout can be changed, by scenario name. */
export const LAYOUT_MAPS: ReadonlyMap<Run['scenario'], LayoutMap> = new Map([
  ['mumbai', MUMBAI],
  ['mumbai-island-cut', MUMBAI],
  ['india', INDIA],
  ['india-dc-cut', INDIA],
  ['india-five-cities', FIVE_CITIES],
]);

export const replicasSettingOf = ({ settings }: Pick<Run, 'settings'>) =>
  settings.findLast(({ path }) => path === REPLICAS_SETTING_PATH)?.value;

/**
 * Returns the ids of all the machines that a place can have. A layout with n replicas in that place
 * uses the first n.
 */
export const possibleMachinesIn = ({ hasRacks }: LayoutMap, place: string): string[] => [
  hasRacks ? `${place}-1` : place,
  `${place}-2`,
  `${place}-3`,
];

/** Returns the id of the fibre (network connection) that connects a machine's rack. */
export const rackFibreIdOf = (machine: string): string => `${machine}-link`;
