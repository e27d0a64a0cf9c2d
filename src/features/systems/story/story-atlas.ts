/** Fits the map to a story: what takes no part in it is not drawn, and leaves its room to the rest. */
import type { Scenario } from '../../../engine/index.ts';
import type { MapAtlas } from '../../../map/atlas/mumbai.ts';

/** A network that spans fewer degrees of latitude would be lost in a map of the whole country. */
const REGIONAL_SPAN = 10;

interface StoryParts {
  readonly clients: readonly string[];
  /** Sites and fibres to leave out. */
  readonly omit: readonly string[];
  readonly isCompact: boolean;
}

const filtered = <T>(all: Readonly<Record<string, T>>, isShown: (id: string) => boolean) =>
  Object.fromEntries(Object.entries(all).filter(([id]) => isShown(id)));

function hiddenNodes({ sites, hosts, clients, fibres }: Scenario, story: StoryParts): string[] {
  const active = clients.filter(({ id, workload }) => workload ?? story.clients.includes(id));
  const isDeadEnd = (id: string): boolean =>
    ![...hosts, ...active].some(({ site }) => site === id) &&
    fibres.filter(({ a, b }) => a === id || b === id).length < 2;
  const hidden = sites
    .filter(
      ({ id, region }) => isDeadEnd(id) || story.omit.some((one) => one === id || one === region),
    )
    .map(({ id }) => id);
  return [...hidden, ...hosts.filter(({ site }) => hidden.includes(site)).map(({ id }) => id)];
}

/** A phone's map is wide and low, so each label goes level with its node, on the nearer side. */
function signsBeside(hosts: MapAtlas['hosts']): MapAtlas['signs'] {
  const longitudes = Object.values(hosts).map(([longitude]) => longitude);
  const middle = (Math.min(...longitudes) + Math.max(...longitudes)) / 2;
  return Object.fromEntries(
    Object.entries(hosts).map(([id, [longitude]]) => {
      const spot = { side: longitude < middle ? 'west' : 'east', dx: 0, dy: 0 } as const;
      return [id, { wide: spot, phone: spot }];
    }),
  );
}

export function storyAtlas(
  { outline, ...atlas }: MapAtlas,
  scenario: Scenario,
  story: StoryParts,
): MapAtlas {
  const hidden = hiddenNodes(scenario, story);
  const hosts = filtered(atlas.hosts, (id) => !hidden.includes(id));
  const actors = ({ clients = atlas.clients }: Partial<MapAtlas>) =>
    filtered(clients, (id) => story.clients.includes(id));
  const latitudes = Object.values(hosts).map(([, latitude]) => latitude);
  const isRegional = Math.max(...latitudes) - Math.min(...latitudes) < REGIONAL_SPAN;
  const { phone, shortScreen } = atlas;
  return {
    ...atlas,
    ...(outline && (story.isCompact || isRegional ? { pointsInView: [] } : { outline })),
    hosts,
    cables: atlas.cables.filter(({ fibre }) => !story.omit.includes(fibre)),
    clients: actors(atlas),
    ...(phone && {
      phone: {
        ...phone,
        clients: actors(phone),
        ...(outline && story.isCompact && { signs: signsBeside(hosts) }),
      },
    }),
    ...(shortScreen && {
      shortScreen: { ...shortScreen, clients: actors({ ...phone, ...shortScreen }) },
    }),
  };
}
