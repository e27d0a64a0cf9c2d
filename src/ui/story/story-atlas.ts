/** Fits the map to a story: what takes no part in it is not drawn, and leaves its room to the rest. */
import type { Scenario } from '../../engine/internal.ts';
import type { MapAtlas } from '../map/atlas/mumbai.ts';
import { cornersOf } from '../map/components/scenario-atlas.ts';

/** A network that spans fewer degrees of latitude would be lost in a map of the whole country. */
const REGIONAL_SPAN = 12;
/** The least span in degrees by which a region can still be recognised. */
const LEAST_SPAN = 8;
/** On a phone, racks and banks keep this share of their height above or below their city. */
const FLATTENED = 0.3;
/** Banks stand further to the side instead, so that their links can still show a fault. */
const WIDENED = 1.7;
/** No rack is drawn further from its city, in drawing units. */
const RACK_REACH = 2;
/** A pin in the west stands outside the network, where it covers no cable. */
const WESTERN_PIN = { dx: -0.7, dy: -2 };

interface StoryParts {
  readonly clients: readonly string[];
  /** Sites and fibres to leave out. */
  readonly omit: readonly string[];
  readonly isCompact: boolean;
  /** Frames the network even where the whole country would fit. */
  readonly isZoomed?: boolean;
}

const filtered = <T>(all: Readonly<Record<string, T>>, isShown: (id: string) => boolean) =>
  Object.fromEntries(Object.entries(all).filter(([id]) => isShown(id)));

const mapped = <T, U>(all: Readonly<Record<string, T>>, change: (one: T) => U) =>
  Object.fromEntries(Object.entries(all).map(([id, one]) => [id, change(one)]));

function hiddenNodes(
  { sites, hosts, clients, fibres, services }: Scenario,
  story: StoryParts,
): string[] {
  const active = clients.filter(({ id, workload }) => workload ?? story.clients.includes(id));
  const isDeadEnd = (id: string): boolean =>
    ![...hosts, ...active].some(({ site }) => site === id) &&
    fibres.filter(({ a, b }) => a === id || b === id).length < 2;
  const hidden = sites
    .filter(
      ({ id, region }) => isDeadEnd(id) || story.omit.some((one) => one === id || one === region),
    )
    .map(({ id }) => id);
  const inUse = hosts.filter(({ id }) =>
    Object.values(services).some((one) => one.hosts.includes(id)),
  );
  const spare = hosts.filter(
    (host) => !inUse.includes(host) && inUse.some(({ site }) => site === host.site),
  );
  return [
    ...hidden,
    ...hosts
      .filter((host) => hidden.includes(host.site) || spare.includes(host))
      .map(({ id }) => id),
  ];
}

export function storyAtlas(
  { outline, ...atlas }: MapAtlas,
  scenario: Scenario,
  story: StoryParts,
): MapAtlas {
  const hidden = hiddenNodes(scenario, story);
  const hosts = filtered(atlas.hosts, (id) => !hidden.includes(id));
  const places = Object.values(hosts);
  const longitudes = places.map(([lon]) => lon);
  const latitudes = places.map(([, lat]) => lat);
  const middle = (Math.min(...longitudes) + Math.max(...longitudes)) / 2;
  const isRegional = Math.max(...latitudes) - Math.min(...latitudes) < REGIONAL_SPAN;
  const placed = ({ clients, signs, hostOffsets = {} }: MapAtlas) => {
    const actors = filtered(clients, (id) => story.clients.includes(id));
    if (!outline) return { clients: actors, signs, hostOffsets };
    const pins = mapped(actors, (one) =>
      one.at[0] < middle && one.pinOffset.dx > 1 ? { ...one, pinOffset: WESTERN_PIN } : one,
    );
    if (!story.isCompact) return { clients: pins, signs, hostOffsets };
    // A phone's map is wide and low, so each label goes level with its node, on the nearer side.
    return {
      clients: mapped(pins, (one) =>
        one.pinOffset.dx < -1 ? { ...one, pinOffset: { dx: -2.6, dy: 0 } } : one,
      ),
      hostOffsets: mapped(hostOffsets, ({ dx, dy }) => ({
        dx: Math.abs(dx) > RACK_REACH ? WIDENED * dx : dx,
        dy: FLATTENED * dy,
      })),
      signs: Object.fromEntries(
        Object.entries(hosts).map(([id, [longitude]]) => {
          const isWest = (hostOffsets[id]?.dx ?? longitude - middle) < 0;
          const spot = { side: isWest ? 'west' : 'east', dx: 0, dy: 0 } as const;
          return [id, { wide: spot, phone: spot }];
        }),
      ),
    };
  };
  const isZoomed = story.isZoomed ?? (story.isCompact || isRegional);
  const pointsInView = story.isCompact || places.length === 0 ? [] : cornersOf(places, LEAST_SPAN);
  const { phone, shortScreen, strip } = atlas;
  return {
    ...atlas,
    ...(outline && (isZoomed ? { pointsInView } : { outline })),
    ...placed(atlas),
    hosts,
    cables: atlas.cables.filter(({ fibre }) => !story.omit.includes(fibre)),
    phone: { ...phone, ...placed({ ...atlas, ...phone }) },
    shortScreen: { ...shortScreen, ...placed({ ...atlas, ...phone, ...shortScreen }) },
    ...(strip && { strip: placed({ ...atlas, ...phone, ...shortScreen, ...strip }) }),
  };
}

/** For a lesson on the map of India: frames the replicas, and leaves out the places that have none. */
export const lessonAtlas =
  (clients: readonly string[], isCompact: boolean) =>
  (atlas: MapAtlas, scenario: Scenario): MapAtlas => {
    if (!atlas.outline) return atlas;
    const omit = scenario.sites
      .filter(({ id }) => !scenario.hosts.some(({ site }) => site === id))
      .map(({ id }) => id);
    return storyAtlas(atlas, scenario, { clients, omit, isCompact, isZoomed: true });
  };
