/** Free play is drawn, passed through a link, and replayed with one change. The checks read the replicas themselves. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { layoutChanges, offeredLayouts } from '../../../src/app/run/layouts.ts';
import { applySettingChanges } from '../../../src/app/run/tuning.ts';
import {
  createSimulation,
  repairsForActiveFaults,
  replicaLayoutOf,
} from '../../../src/engine/internal.ts';
import type { Run, Simulation } from '../../../src/engine/internal.ts';
import { createLayoutReplayTask } from '../../../src/worker/run/layout-rows.ts';
import { ISLAND, SECOND, ms, pay, simulated, valueOf } from '../runs.ts';
import {
  CRASH_LEADER,
  PLAYGROUND,
  captionAt,
  hostOf,
  stateAt,
  throughLink,
  withTimeout,
} from '../../app/run/free-play.ts';
import { sized } from '../../tiers.ts';

const HOSTS = ['nariman-point', 'worli', 'bkc', 'andheri', 'vashi'];
const FAULTS = {
  leader: () => CRASH_LEADER,
  silenced: () => ({ ...CRASH_LEADER, losesMessages: true }),
  pausedLeader: () => ({ ...CRASH_LEADER, kind: 'pause' }),
  crash: (n) => ({ kind: 'crash', host: HOSTS[n % 5] }),
  pause: (n) => ({ kind: 'pause', host: HOSTS[n % 5] }),
  restart: (n) => ({ kind: 'restart', host: HOSTS[n % 5] }),
  cut: () => ({ kind: 'cut', fibres: ISLAND }),
};

const setting = (field: string, value) => (run: Run) => ({
  ...run,
  settings: [...run.settings, { path: `services.main.raft.${field}`, value }],
});
const layoutsOf = (run: Run): Run[] =>
  offeredLayouts(valueOf(replicaLayoutOf(run))).map(
    (layout) =>
      applySettingChanges({ run, savedTunableSettings: [] }, layoutChanges(run, layout)).run,
  );
const CHANGES = {
  cp: (run) => ({ ...run, mode: 'cp' }),
  ap: (run) => ({ ...run, mode: 'ap' }),
  tunable: (run) => ({ ...run, mode: 'tunable' }),
  layout: (run, n) => layoutsOf(run)[n % 4],
  timeout: (run, n) => withTimeout(run, ms(200 + n)),
  preVote: setting('preVote', false),
  checkQuorum: setting('checkQuorum', false),
};

const plays = fc.noBias(
  fc.record({
    mode: fc.constantFrom('cp', 'cp', 'cp', 'ap', 'tunable'),
    seed: fc.nat(999),
    actions: fc.array(
      fc.record({
        what: fc.constantFrom(...Object.keys(FAULTS), 'repair'),
        n: fc.nat(999),
        stop: fc.option(fc.nat(3), { freq: 2 }),
      }),
      { minLength: 1, maxLength: 4 },
    ),
    change: fc.constantFrom(...Object.keys(CHANGES), 'layout', 'timeout'),
    n: fc.nat(999),
  }),
);

/** Plays the actions on one worker, as a user would, and ends with Repair. */
function played({ mode, seed, actions }) {
  const host = hostOf({ ...PLAYGROUND, mode, seed });
  let time = 2 * SECOND;
  for (const { what, n, stop } of actions) {
    time += ms(1200 + n);
    let at = time;
    if (stop !== null && !host.record(time, [pay(0, 'asha', 400)], 'free').refusal) {
      const { stops = [] } = stateAt(host.checkpoint.run, time + SECOND).summary.payment ?? {};
      at = stops[stop % stops.length]?.at ?? time + 1;
    }
    const kind = stop === null ? 'free' : 'stepping';
    if (what === 'repair') host.repairAll(at, kind);
    else if (!FAULTS[what](n).meant || stateAt(host.checkpoint.run, at).summary.leader)
      host.record(at, [FAULTS[what](n)], kind);
    time = at;
  }
  const repairAt = time + 2 * SECOND;
  const wasRepaired = !host.repairAll(repairAt, 'free').refusal;
  return { host, run: host.checkpoint.run, wasRepaired, end: repairAt + SECOND };
}

const idOf = ({ scenario }: Simulation, replica) => scenario.hosts[replica.host]!.id;

function leaderIn(simulation: Simulation): string | undefined {
  const factsOf = (replica) => replica.state && replica.protocol.facts(replica.state);
  const claims = simulation.replicas.filter((replica) => factsOf(replica)?.role === 'leader');
  const latest = claims.toSorted((a, b) => factsOf(b).term - factsOf(a).term)[0];
  return latest && idOf(simulation, latest);
}

/** The stops that Asha's latest payment has passed, from the replicas' logs and values and the replies on their way. */
function stopsPassed(run: Run, time: number, paidAt: number): string[] {
  const holders = new Set<number>();
  const replies = new Set<number>();
  let isStarted = false;
  const simulation = createSimulation(run, {
    observers: (replicas) => [
      {
        stepped(_, slot) {
          const { protocol, state } = replicas()[slot]!;
          const id = state && paymentOf()?.id;
          if (!id) return;
          const { entries = [], length = 0 } = protocol.log?.(state) ?? {};
          const index = entries.slice(0, length).findIndex(({ request }) => request?.id === id);
          if (index >= 0 || protocol.held(state, 'wallet').id === id) holders.add(slot);
          if (index >= 0 && protocol.facts(state).commitIndex >= index) replies.add(id);
        },
        responded: (_, __, id, { outcome }) => {
          if (outcome === 'ok') replies.add(id);
        },
      },
    ],
  });
  function paymentOf() {
    return isStarted
      ? simulation.manualOperations.find(({ invokedAt }) => invokedAt === paidAt)
      : undefined;
  }
  simulation.runUntil(paidAt - 1);
  isStarted = true;
  simulation.runUntil(time);
  const payment = paymentOf();
  return Object.entries({
    first: holders.size > 0,
    second: holders.size > 1,
    committed: replies.has(payment?.id ?? 0),
    told: payment?.outcome && payment.why !== 'timed-out',
  }).flatMap(([name, isPassed]) => (isPassed ? name : []));
}

function checkMeanings(replay: Run, end: number, met: Set<string>): void {
  const { hits } = simulated(replay, end).resolution;
  for (const [index, { meant = {}, ...listed }] of replay.interventions.entries()) {
    const hit = hits.find((one) => one.index === index);
    const { at } = hit ?? listed;
    const before = simulated(replay, at - 1);
    const misses = hit?.misses ?? [];
    const leader = leaderIn(before);
    if (meant.leaderOf && leader) {
      const now = simulated(replay, at);
      expect(now.replicas.find((replica) => idOf(now, replica) === leader)).toMatchObject(
        listed.kind === 'crash' ? { up: false } : { paused: true },
      );
      met.add(leader === listed.host ? 'same leader' : 'leader followed');
    }
    if (meant.leaderOf) expect(misses.includes('no-leader')).toBe(replay.mode === 'cp' && !leader);
    const hasMachine = before.scenario.hosts.some(({ id }) => id === meant.ledBy?.host);
    if (meant.ledBy)
      expect(misses.includes('other-leader')).toBe(
        replay.mode === 'cp' && leader !== meant.ledBy.host && (hasMachine || !meant.leaderOf),
      );
    const isFirstAtStop = meant.stop && replay.interventions[index - 1]!.kind === 'invoke';
    if (isFirstAtStop && !misses.includes('no-stop')) {
      const paidAt = hits.find((one) => one.index === index - 1)?.at ?? meant.stop.paidAt;
      expect(stopsPassed(replay, at - 1, paidAt)).toContain(meant.stop.name);
      expect(stopsPassed(replay, at - 2, paidAt)).not.toContain(meant.stop.name);
      met.add(at === listed.at ? 'same stop' : 'stop followed');
    }
    if (misses.length === 0) continue;
    expect(captionAt(replay, at)[1]).toMatch(/^Here .+ led|not at that stop|^A fault is skipped/);
    met.add('said');
  }
}

const RUNS = sized(25, 1500);

test(
  'a replay with one change keeps what each fault meant, or says what differs',
  { timeout: RUNS * 4000 },
  async () => {
    const met = new Set<string>();
    await fc.assert(
      fc.property(plays, (play) => {
        const { host, run, wasRepaired, end } = played(play);
        const linked = throughLink(run);
        expect(linked.interventions).toEqual(run.interventions);
        const own = simulated(linked, end);
        expect(own.resolution).toEqual({ hits: [], transfers: [] });
        expect(own.traceHash()).toBe(host.simulationAt(end).traceHash());

        const replay = CHANGES[play.change](linked, play.n);
        checkMeanings(replay, end, met);
        const whole = simulated(replay, end);
        expect(hostOf(replay).simulationAt(end).traceHash()).toBe(whole.traceHash());
        if (wasRepaired) expect(repairsForActiveFaults(whole)).toEqual([]);
      }),
      { numRuns: RUNS },
    );
    expect([...met]).toEqual(expect.arrayContaining(['leader followed', 'stop followed', 'said']));
  },
);

test(
  'every row of layouts has the figures of the dashboard after pressing it',
  { timeout: RUNS * 2000 },
  async () => {
    await fc.assert(
      fc.property(plays, (play) => {
        const { run, end } = played(play);
        const runs = layoutsOf(throughLink(run));
        const measure = createLayoutReplayTask();
        Array.from(measure({ runs, seenHosts: [], until: 3 * SECOND }));
        const rows = [...measure({ runs, seenHosts: [], until: end })].flatMap(
          ({ measured }) => measured?.[1] ?? [],
        );
        for (const [index, one] of runs.entries()) {
          const { availability, down, anomalies, window } = stateAt(one, end).summary.outcomes;
          expect(rows[index]).toMatchObject({ availability, down, anomalies, window });
        }
      }),
      { numRuns: sized(4, 200) },
    );
  },
);
