/**
 * Decides which sites can still write during a failure. It uses the history of the probes, which
 * are test clients that write continuously. If a probe stopped, this module also finds the reason.
 * The probe may be in an isolated minority, which is allowed to stop, or it may have missed its
 * deadlines, or there may be no quorum.
 */
import { SECOND } from '../../../engine/model.ts';
import type { Micros } from '../../../engine/model.ts';
import { isWriteProcessed } from './driver.ts';
import type { ProbeDriver } from './driver.ts';
import { leadersOf } from '../../../engine/simulation/leader.ts';
import type { WriteProbe } from './probes.ts';
import type { FailureOutcome, SurvivalInput } from './table.ts';

const placesOf = (probes: readonly WriteProbe[]): string[] => [
  ...new Set(probes.map((probe) => probe.place)),
];

/**
 * A confirmed write also counts as an interruption if it takes this much longer than the slowest
 * write before the failure.
 */
const STALL: Micros = SECOND / 2;

function resumeTimeOf(driver: ProbeDriver, probe: WriteProbe, since: Micros): Micros {
  const ended = driver.writesOf(probe).filter(({ outcome }) => outcome);
  const before = ended.filter((write) => write.finishedAt <= since && isWriteProcessed(write));
  const usual = Math.max(
    ...[...before, ended.at(-1)!].map((write) => write.finishedAt - write.invokedAt),
  );
  const resumed = ended.findLast(
    (write, nth) =>
      (nth > 0 && !isWriteProcessed(ended[nth - 1]!)) ||
      write.finishedAt - write.invokedAt > usual + STALL,
  );
  return Math.max(0, (resumed?.finishedAt ?? 0) - since);
}

function quorumViewOf(driver: ProbeDriver, probe: WriteProbe) {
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

/**
 * Returns the traffic of the `stopped` sites, as a share of all traffic outside the failed site
 * `away`.
 *
 * If the failed site had all the traffic, a substitute probe wrote from another site. The share is
 * then 1 if that probe stopped (`isMissed`), and 0 otherwise.
 */
function shareOf(
  stopped: readonly string[],
  rates: NonNullable<SurvivalInput['rates']>,
  away: string | undefined,
  isMissed: boolean,
): number {
  const sum = (some: typeof rates): number => some.reduce((total, [, rate]) => total + rate, 0);
  const outside = rates.filter(([site]) => site !== away);
  if (sum(outside) === 0) return Number(isMissed);
  // Round away floating-point error, so that (0.1 + 0.2) / 0.6 is exactly one half.
  return Number(
    (sum(outside.filter(([site]) => stopped.includes(site))) / sum(outside)).toPrecision(12),
  );
}

/**
 * Classifies whether and where writes continued after `since`. `steady` lists the probes that are
 * writing steadily. The site `away` is lost or cut off, so its own probes are not judged.
 */
export function judgeWriteAvailability(
  driver: ProbeDriver,
  steady: readonly WriteProbe[],
  away: string | undefined,
  since: Micros,
  placeOf: (host: string) => string,
  rates: SurvivalInput['rates'],
) {
  // Ignore a stand-in (a substitute probe in a site without clients) while the real clients of its
  // group can still write.
  const isSpare = ({ isStandIn, group }: WriteProbe): boolean =>
    isStandIn && steady.some((probe) => !probe.isStandIn && probe.group === group);
  const others = driver.probes.filter((probe) => probe.place !== away && !isSpare(probe));
  const judged = others.length > 0 ? others : driver.probes.filter((probe) => !probe.isStandIn);
  const stopped = judged.filter((probe) => !steady.includes(probe));
  const isMinority = (probe: WriteProbe, writing = steady): boolean => {
    const isPeer = ({ group }: WriteProbe): boolean => group === probe.group;
    const { voters, reached, isLeaderless, hasQuorum } = quorumViewOf(driver, probe);
    if (isLeaderless && hasQuorum) return false;
    const silent = placesOf(
      driver.probes.filter((other) => isPeer(other) && !writing.includes(other)),
    );
    const isSeparated = voters.some(
      (host) =>
        !driver.reach.down.has(host) &&
        !reached.includes(host) &&
        (placeOf(host) !== away || steady.some(({ place }) => place === away)),
    );
    const held = voters.filter((host) => silent.includes(placeOf(host)));
    return !probe.isLocal && isSeparated && writing.some(isPeer) && 2 * held.length < voters.length;
  };
  const missed = stopped.filter((probe) => !isMinority(probe));
  const late = missed.filter((probe) => quorumViewOf(driver, probe).hasQuorum);
  // Find the probes that stopped for lack of a quorum. Leave out two groups for which the deadline
  // is to blame. The first is the `late` probes, which had a quorum. The second is the probes that
  // fail the `isMinority` test only because the late probes stopped too.
  const withoutQuorum = missed.filter(
    (probe) => !late.includes(probe) && !isMinority(probe, [...steady, ...late]),
  );
  const quorum = withoutQuorum
    .flatMap((probe) => driver.writesOf(probe))
    .findLast(({ reply, invokedAt }) => invokedAt >= since && reply?.gathered)?.reply?.gathered;
  const stoppedSites = placesOf(stopped);
  const writers = judged.filter(({ place }) => !stoppedSites.includes(place));
  const isSilent = (probe: WriteProbe): boolean =>
    !driver.writesOf(probe).some((write) => write.invokedAt >= since && isWriteProcessed(write));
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
    // Also give the verdict `stops` if a probe's writes call another service and none of them
    // succeeded. The probe's own service may have a quorum, but the called service may not.
    [
      'stops',
      withoutQuorum.length > 0 ||
        missed.some((probe) => probe.callsServices && isSilent(probe)) ||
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
