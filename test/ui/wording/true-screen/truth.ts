/** What is true of a run, from its interventions and its history. It shares no code with the screen. */
import type { Intervention, Simulation } from '../../../../src/library.ts';

const REPAIRED: Record<string, string> = {
  heal: 'cut',
  restart: 'crash',
  resume: 'pause',
  unblock: 'block',
  release: 'hold',
};

/** The faults in force at the end, such as "crash worli" or "block worli bkc". */
export function faultsAfter(interventions: readonly Intervention[]): Set<string> {
  const faults = new Set<string>();
  const set = (fault: string, isOn: boolean) => (isOn ? faults.add(fault) : faults.delete(fault));
  for (const intervention of interventions) {
    const kind = REPAIRED[intervention.kind] ?? intervention.kind;
    const isOn = !(intervention.kind in REPAIRED);
    if (intervention.kind === 'set')
      set(intervention.path.split('.').slice(1).toReversed().join(' '), intervention.value > 0);
    else if (intervention.kind === 'skew')
      set(`skew ${intervention.host}`, intervention.offset !== 0);
    else if ('fibres' in intervention)
      for (const fibre of intervention.fibres) set(`${kind} ${fibre}`, isOn);
    else if ('pairs' in intervention)
      for (const pair of intervention.pairs) set(`${kind} ${pair.join(' ')}`, isOn);
    else if ('host' in intervention && /crash|pause/.test(kind)) {
      set(`${kind} ${intervention.host}`, isOn);
      if (faults.has(`crash ${intervention.host}`)) faults.delete(`pause ${intervention.host}`);
    }
  }
  return faults;
}

/** Who reaches whom, and who has a quorum, if only `faults` are in force. */
export function networkUnder(
  simulation: Simulation,
  faults: ReadonlySet<string>,
  service = 'main',
) {
  const { scenario, run } = simulation;
  const { hosts, read, write } = scenario.services[service]!;
  const siteOf = (host: string) => scenario.hosts.find(({ id }) => id === host)!.site;
  const sitesFrom = (site: string): Set<string> => {
    const reached = new Set([site]);
    for (const here of reached)
      for (const { id, a, b } of scenario.fibres)
        if (!faults.has(`cut ${id}`) && (a === here || b === here)) reached.add(a).add(b);
    return reached;
  };
  const hostsFrom = (site: string, among: readonly string[] = hosts): string[] => {
    const reached = sitesFrom(site);
    return among.filter((host) => reached.has(siteOf(host)));
  };
  const sideOf = (host: string) => hostsFrom(siteOf(host));
  const up = hosts.filter((host) => !faults.has(`crash ${host}`) && !faults.has(`pause ${host}`));
  const upAmong = (some: readonly string[]) => some.filter((host) => up.includes(host));
  const isBlocked = (a: string, b: string) =>
    faults.has(`block ${a} ${b}`) || faults.has(`hold ${a} ${b}`);
  const peersOf = (a: string) =>
    upAmong(sideOf(a)).filter((b) => !isBlocked(a, b) && !isBlocked(b, a));
  const majority = Math.ceil((hosts.length + 1) / 2);
  const size = (level: unknown) =>
    run.mode === 'tunable' ? Number(level) : run.mode === 'cp' ? majority : 1;
  const need: Record<string, number> = { majority, read: size(read), write: size(write) };
  const has = (host: string, quorum: string) => peersOf(host).length >= need[quorum]!;
  const leaders = up.filter(
    (host) => simulation.facts(hosts.indexOf(host))?.role === 'leader' && has(host, 'majority'),
  );
  const canServe = (host: string, isRead: boolean): boolean =>
    up.includes(host) &&
    (run.mode === 'cp'
      ? peersOf(host).some((peer) =>
          leaders.length > 0 ? leaders.includes(peer) : has(peer, 'majority'),
        )
      : has(host, 'read') && (isRead || has(host, 'write')));
  const sides = hosts.map(sideOf).filter((side, at) => side[0] === hosts[at]);
  return {
    hosts,
    up,
    sides,
    need,
    leaders,
    sitesFrom,
    hostsFrom,
    upAmong,
    isBlocked,
    peersOf,
    has,
    canServe,
  };
}

/**
 * `settledAt` is when elections and failure detectors have had time to react to the last action. In a system, `shown`
 * is the service on display, with the requests that concern it.
 */
export function truthOf(
  simulation: Simulation,
  settledAt: number,
  shown = { service: 'main', history: simulation.history },
) {
  const { scenario, run, now } = simulation;
  const scripted = scenario.timeline.filter(({ at, kind }) => at <= now && kind !== 'set');
  const faults = faultsAfter([...scripted, ...run.interventions].sort((a, b) => a.at - b.at));
  // A machine that this strategy leaves unused has nothing to crash.
  for (const { id } of scenario.hosts)
    if (Object.values(scenario.services).every(({ hosts }) => !hosts.includes(id)))
      faults.delete(`crash ${id}`);
  const network = networkUnder(simulation, faults, shown.service);
  const requests = shown.history
    .filter(({ outcome }) => outcome !== null)
    .map(({ invokedAt, finishedAt, outcome, op, service, replica, place }) => ({
      invokedAt,
      finishedAt,
      outcome,
      service,
      host: scenario.services[service]!.hosts[replica]!,
      site: scenario.sites[place]!.id,
      isRead: op.f === 'read',
      isAnswered: outcome === 'ok' || outcome === 'declined',
    }));
  const settled = requests.filter(({ invokedAt }) => invokedAt >= settledAt);
  /** The settled requests that reached a working replica. */
  const arrived = settled.filter(({ host, site }) =>
    network.upAmong(network.hostsFrom(site)).includes(host),
  );
  const ofKind = (kinds: string) =>
    [...faults].filter((fault) => kinds.split(' ').includes(fault.split(' ')[0]!));
  return { ...network, simulation, faults, ofKind, requests, settled, arrived };
}

export type Truth = ReturnType<typeof truthOf>;
export type SentRequest = Truth['requests'][number];

export const all = (requests: readonly SentRequest[]) =>
  requests.every((request) => request.isAnswered);
export const none = (requests: readonly SentRequest[]) =>
  !requests.some((request) => request.isAnswered);
