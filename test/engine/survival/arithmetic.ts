/** Predicts the table by counting replicas. It imports nothing, so that it shares no mistake with the engine. */
export interface Case {
  readonly kind: string;
  readonly sites: readonly number[];
  /** The site of the single machine that is down. */
  readonly machineIn?: number;
}

type Sizes = readonly number[];

const sum = (numbers: Sizes): number => numbers.reduce((a, b) => a + b, 0);
const majority = (of: number): number => Math.floor(of / 2) + 1;

export function casesOf(sizes: Sizes, family: string): Case[] {
  const sites = [...sizes.keys()];
  const machines = sites.flatMap((site) => Array<number>(sizes[site]!).fill(site));
  const pairs = sites.flatMap((a) => sites.filter((b) => a !== b).map((b) => [a, b]));
  return {
    machine: ['crashed', 'paused'].flatMap((kind) =>
      machines.map((machineIn) => ({ kind, sites: [machineIn], machineIn })),
    ),
    site: ['lost', 'cut-off'].flatMap((kind) => sites.map((site) => ({ kind, sites: [site] }))),
    link: [
      ...pairs.map((pair) => ({ kind: 'one-way', sites: pair })),
      ...pairs.filter(([a, b]) => a! < b!).map((pair) => ({ kind: 'apart', sites: pair })),
    ],
    'site-and-machine': sites.flatMap((site) =>
      machines
        .filter((one) => one !== site)
        .map((machineIn) => ({ kind: 'lost-and-crashed', sites: [site], machineIn })),
    ),
    restart: [{ kind: 'restart', sites: [] }],
  }[family]!;
}

/** True if a coordinator in `site` that reaches these replicas of each site can write. */
function isEnough(sizes: Sizes, level: string, site: number, reached: Sizes): boolean {
  if (level === 'EACH_QUORUM') return sizes.every((size, i) => reached[i]! >= majority(size));
  if (level === 'LOCAL_ONE') return reached[site]! >= 1;
  if (level.startsWith('LOCAL_')) return reached[site]! >= majority(sizes[site]!);
  return (
    sum(reached) >= ({ ONE: 1, TWO: 2, THREE: 3, ALL: sum(sizes) }[level] ?? majority(sum(sizes)))
  );
}

export const confirmsAlone = (sizes: Sizes, level: string, site: number): boolean =>
  isEnough(
    sizes,
    level,
    site,
    sizes.map((size, i) => (i === site ? size : 0)),
  );

/** The possible outcomes: one, or under Raft one for each site that could lead. */
export function predict(sizes: Sizes, level: string, { kind, sites: hit, machineIn }: Case) {
  const sites = [...sizes.keys()];
  const isLink = kind === 'apart' || kind === 'one-way';
  const away = kind.startsWith('lost') || kind === 'cut-off' ? hit[0] : undefined;
  const live = sizes.map((size, i) =>
    kind.startsWith('lost') && i === away ? 0 : size - Number(i === machineIn),
  );
  const talks = (a: number, b: number): boolean =>
    a === b || !(isLink ? hit.includes(a) && hit.includes(b) : a === away || b === away);
  const quorate = sites.filter((site) =>
    isEnough(
      sizes,
      level,
      site,
      live.map((n, i) => (talks(site, i) ? n : 0)),
    ),
  );
  const writers =
    level === 'RAFT' && quorate.length > 0
      ? quorate.map((leader) => sites.filter((site) => talks(site, leader)))
      : [quorate];
  return writers.map((writing) => {
    const silent = sites.filter((site) => !writing.includes(site));
    const stopped = silent.filter((site) => site !== away);
    const isMinority =
      (isLink || kind === 'cut-off') && 2 * sum(silent.map((site) => sizes[site]!)) < sum(sizes);
    return {
      stopped,
      writing: stopped.length === 0 ? 'continues' : isMinority ? 'minority' : 'stops',
    };
  });
}

export const keepsWriting = (sizes: Sizes, level: string, family: string): boolean =>
  casesOf(sizes, family).every((one) => predict(sizes, level, one)[0]!.writing !== 'stops');
