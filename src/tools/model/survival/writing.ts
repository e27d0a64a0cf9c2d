/** Judges from the probes' history where writing goes on during a failure. */
import { SECOND } from '../../../engine/model.ts';
import type { Micros } from '../../../engine/model.ts';
import { wentThrough } from './driver.ts';
import type { ProbeDriver } from './driver.ts';
import { leadersOf } from '../../../engine/simulation/leader.ts';
import type { Probe } from './probes.ts';
import type { FailureOutcome, SurvivalSubject } from './table.ts';

const placesOf = (probes: readonly Probe[]): string[] => [
  ...new Set(probes.map((probe) => probe.place)),
];

/** A write that is confirmed this much later than any before the failure counts as an interruption too. */
const STALL: Micros = SECOND / 2;

function resumeTimeOf(driver: ProbeDriver, probe: Probe, since: Micros): Micros {
  const ended = driver.writesOf(probe).filter(({ outcome }) => outcome);
  const before = ended.filter((one) => one.finishedAt <= since && wentThrough(one));
  const usual = Math.max(
    ...[...before, ended.at(-1)!].map((one) => one.finishedAt - one.invokedAt),
  );
  const resumed = ended.findLast(
    (one, nth) =>
      (nth > 0 && !wentThrough(ended[nth - 1]!)) || one.finishedAt - one.invokedAt > usual + STALL,
  );
  return Math.max(0, (resumed?.finishedAt ?? 0) - since);
}

function quorumViewOf(driver: ProbeDriver, probe: Probe) {
  const { simulation, reach } = driver;
  const { service, site } = probe.client;
  const { key } = probe.write;
  const { hosts } = simulation.scenario.services[service]!;
  const coordinator = driver.coordinatorOf(probe);
  const isConnected =
    reach.distance(site, coordinator) < Infinity && !driver.isApart?.(probe, coordinator);
  const reached = hosts.filter((host) => isConnected && reach.canTalk(coordinator, host));
  const [voters = []] = simulation.deciders(service, key, hosts);
  const ability = simulation.abilities(service, key, reached)?.[reached.indexOf(coordinator)];
  const leaders = leadersOf(simulation).filter(
    (host) => voters.includes(host) && !reach.down.has(host),
  );
  const lacksLeader = leaders.length > 0 && !leaders.some((host) => reached.includes(host));
  return {
    voters,
    reached,
    isLeaderless: ability !== undefined,
    hasQuorum: ability
      ? ability.read && ability.write
      : !lacksLeader && 2 * voters.filter((host) => reached.includes(host)).length > voters.length,
  };
}

/** If the failed site had all the traffic, a stand-in carries it. */
function shareOf(
  stopped: readonly string[],
  rates: NonNullable<SurvivalSubject['rates']>,
  away: string | undefined,
  isMissed: boolean,
): number {
  const sum = (some: typeof rates): number => some.reduce((total, [, rate]) => total + rate, 0);
  const outside = rates.filter(([site]) => site !== away);
  if (sum(outside) === 0) return Number(isMissed);
  // Rounded, so that 0.1 + 0.2 of 0.6 is exactly half.
  return Number(
    (sum(outside.filter(([site]) => stopped.includes(site))) / sum(outside)).toPrecision(12),
  );
}

/** `steady` are the probes that write. The site `away` is lost or cut off, so its own probes are not judged. */
export function writingOf(
  driver: ProbeDriver,
  steady: readonly Probe[],
  away: string | undefined,
  since: Micros,
  placeOf: (host: string) => string,
  rates: SurvivalSubject['rates'],
) {
  // A stand-in has no say while the clients that it would stand in for go on writing.
  const isSpare = ({ isStandIn, group }: Probe): boolean =>
    isStandIn && steady.some((one) => !one.isStandIn && one.group === group);
  const others = driver.probes.filter((probe) => probe.place !== away && !isSpare(probe));
  const judged = others.length > 0 ? others : driver.probes.filter((probe) => !probe.isStandIn);
  const stopped = judged.filter((one) => !steady.includes(one));
  const isMinority = (probe: Probe, writing = steady): boolean => {
    const isPeer = ({ group }: Probe): boolean => group === probe.group;
    const { voters, reached, isLeaderless, hasQuorum } = quorumViewOf(driver, probe);
    if (isLeaderless && hasQuorum) return false;
    const silent = placesOf(driver.probes.filter((one) => isPeer(one) && !writing.includes(one)));
    const isSeparated = voters.some(
      (host) =>
        !driver.reach.down.has(host) &&
        !reached.includes(host) &&
        (placeOf(host) !== away || steady.some(({ place }) => place === away)),
    );
    const held = voters.filter((host) => silent.includes(placeOf(host)));
    return !probe.isLocal && isSeparated && writing.some(isPeer) && 2 * held.length < voters.length;
  };
  const missed = stopped.filter((one) => !isMinority(one));
  const late = missed.filter((one) => quorumViewOf(driver, one).hasQuorum);
  // A minority would be no miss if the others wrote in time, so then the deadline is the cause.
  const withoutQuorum = missed.filter(
    (one) => !late.includes(one) && !isMinority(one, [...steady, ...late]),
  );
  const quorum = withoutQuorum
    .flatMap((one) => driver.writesOf(one))
    .findLast(({ reply, invokedAt }) => invokedAt >= since && reply?.gathered)?.reply?.gathered;
  const stoppedSites = placesOf(stopped);
  const writers = judged.filter(({ place }) => !stoppedSites.includes(place));
  const isSilent = (probe: Probe): boolean =>
    !driver.writesOf(probe).some((one) => one.invokedAt >= since && wentThrough(one));
  const moves = writers.flatMap((writer) => {
    const from = writer.client.host;
    const to = driver.coordinatorOf(writer);
    return writer.isStandIn || from === to
      ? []
      : placeOf(from) === placeOf(to)
        ? 'machine'
        : 'site';
  });
  const verdicts = [
    // A write that calls another service may lack a quorum there.
    [
      'stops',
      withoutQuorum.length > 0 ||
        missed.some((one) => one.callsServices && isSilent(one)) ||
        driver.probes.length === 0,
    ],
    ['stalls', missed.length > 0],
    ['minority', stopped.length > 0],
  ] as const;
  const writing = verdicts.find(([, applies]) => applies)?.[0] ?? 'continues';
  return {
    writing,
    stoppedSites,
    stoppedShare: rates ? shareOf(stoppedSites, rates, away, writing !== 'continues') : null,
    writingSites: placesOf(writers),
    resumesAfter: Math.max(0, ...writers.map((writer) => resumeTimeOf(driver, writer, since))),
    quorum: quorum ? { need: quorum.need, of: quorum.of } : null,
    standIn: judged.find(({ isStandIn }) => isStandIn)?.place ?? null,
    failover: moves.includes('site') ? 'site' : (moves[0] ?? null),
  } satisfies Partial<FailureOutcome>;
}
