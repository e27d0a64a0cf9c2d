import * as fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import { MechanismReader, lostWritesIn } from '../../../src/engine/internal.ts';
import type {
  Intervention,
  Mode,
  Run,
  Simulation,
  LogCellState,
  WritesSnapshot,
} from '../../../src/engine/internal.ts';
import { OperationMap } from '../../../src/engine/history/by-operation.ts';
import { ChunkedList } from '../../../src/engine/history/chunked-list.ts';
import type { CloneableObserver, ReplicaView } from '../../../src/engine/kernel/ports.ts';
import type { RaftState } from '../../../src/engine/protocol/raft/state.ts';
import { INDIA_CUTS } from '../../../src/engine/scenario/library/india.ts';
import { MUMBAI_CUTS } from '../../../src/engine/scenario/library/mumbai.ts';
import {
  ISLAND,
  SECOND,
  check,
  ms,
  outage,
  partition,
  pay,
  resolved,
  runOf,
  simulated,
  simulationOf,
  switchTo,
} from '../runs.ts';
import { sized } from '../../tiers.ts';

const TRAFFIC = [{ path: 'traffic', value: 'light' }];
const quorums = (read: number, write: number) => [
  { path: 'services.main.read', value: read },
  { path: 'services.main.write', value: write },
];
const inOrder = (...some: (Intervention | Intervention[])[]) =>
  some.flat().toSorted((a, b) => a.at - b.at);

function readerOf(columns = 16, hosts?: readonly string[]) {
  const refuse = () => expect.fail('the writes need no replay');
  const reader = new MechanismReader({ simulationAt: refuse, advance: refuse });
  const mechanism = { view: 'log', by: 'write', ...(hosts && { hosts }) } as const;
  return (simulation: Simulation) =>
    reader.read(simulation, {
      mechanism,
      service: 'main',
      key: 'wallet',
      columns,
    }) as WritesSnapshot;
}

/** Each column in which a phone has a cell, as the states from Nariman Point to Vashi. */
const ofPhone = ({ columns }: WritesSnapshot, phone: string) =>
  columns
    .filter(({ cells }) => cells.some((cell) => cell?.clients.includes(phone)))
    .map(({ cells }) => cells.map((cell) => cell?.state ?? '-').join(' '));

/** Looks at the whole state of a replica after each of its steps. It shares no code with the recorder. */
class Witness implements CloneableObserver {
  private readonly replicas: () => readonly ReplicaView[];
  private readonly parents = new Map<number, number>();
  /** By replica: the requests in its log or behind its version, now and at any time. */
  readonly has: Set<number>[] = [];
  readonly had: Set<number>[] = [];
  readonly logs: number[][] = [];
  readonly applied = new Set<number>();
  /** By kind of mark: what had reached each replica when it first happened. */
  readonly hadAt = new Map<string, Set<number>[]>();

  constructor(replicas: () => readonly ReplicaView[]) {
    this.replicas = replicas;
  }

  clone(): never {
    throw new Error('not cloned');
  }

  switching(): void {
    this.has.length = this.logs.length = 0;
  }

  private mark(kind: string): void {
    if (!this.hadAt.has(kind))
      this.hadAt.set(
        kind,
        this.had.map((ids) => new Set(ids)),
      );
  }

  cutChanged = (_now: number, _fibre: number, isCut: boolean) =>
    this.mark(isCut ? 'cut' : 'repair');
  crashed = () => this.mark('crash');
  restarted = () => this.mark('restart');

  stepped(_now: number, slot: number): void {
    const { protocol, state } = this.replicas()[slot]!;
    const ids: number[] = [];
    if (protocol.agreesBy === 'log') {
      const { log, lastApplied } = state as RaftState;
      for (const entry of log.entries.slice(0, log.length))
        ids.push(entry.kind === 'command' ? entry.request.id : 0);
      for (const id of ids.slice(0, lastApplied + 1)) this.applied.add(id);
      this.logs[slot] = ids;
    } else {
      const held = protocol.versionOf!(state!, 'wallet');
      if (held?.seen) this.parents.set(held.value.id, held.seen.id);
      for (let id = held?.value.id; id; id = this.parents.get(id)) ids.push(id);
    }
    this.has[slot] = new Set(ids);
    for (const id of ids) (this.had[slot] ??= new Set()).add(id);
  }
}

const OUTCOMES: Partial<Record<LogCellState, readonly (string | null)[]>> = {
  confirmed: ['ok'],
  lost: ['ok'],
  declined: ['declined', 'failed'],
  applied: ['unknown'],
  discarded: ['unknown', null],
  waiting: ['unknown', null],
};

/** What the snapshot says that the replicas, the history or the dashboard contradict. */
function contradictions({ columns }: WritesSnapshot, simulation: Simulation, witness: Witness) {
  const run = { kind: 'run', since: 0, until: null, faults: [] } as const;
  const lost = new Set(lostWritesIn(simulation, run).map(({ id }) => id));
  const found: string[] = [];
  for (const { id: column, index, cells } of columns) {
    const isRemoved = column !== String(index) && index !== null;
    const written = cells.find(Boolean)?.request ?? 0;
    if (column.startsWith('read')) continue;
    for (const [row, cell] of cells.entries()) {
      const wrong = (what: string) => found.push(`${column}, row ${row}, ${cell?.state}: ${what}`);
      const logged = index === null ? undefined : witness.logs[row]?.[index];
      if (!cell) {
        if (index === null ? witness.has[row]?.has(written) : !isRemoved && logged !== undefined)
          wrong('the replica has it');
        continue;
      }
      const { state, request } = cell;
      if (request === undefined) {
        if (!isRemoved && logged && simulation.operation(logged)) wrong('a client wrote it');
        continue;
      }
      const { outcome } = simulation.operation(request)!;
      if (!OUTCOMES[state]!.includes(outcome)) wrong(`its outcome is ${outcome}`);
      if ((state === 'lost') !== lost.has(request)) wrong('the dashboard disagrees');
      if (state === 'lost') {
        if (simulation.replicas.some(({ up, slot }) => up && witness.has[slot]?.has(request)))
          wrong('a live replica holds it');
        continue;
      }
      const has = index === null ? witness.has[row]?.has(request) : logged === request;
      if (state === 'discarded') {
        if (has || !witness.had[row]?.has(request)) wrong('the replica never dropped it');
      } else if (!has && (index !== null || witness.has.some((own) => own.has(request))))
        wrong('the replica lacks it');
      if (index !== null && state !== 'discarded' && outcome)
        if ((state === 'waiting') === witness.applied.has(request))
          wrong('the commit index disagrees');
    }
  }
  return found;
}

/** The cells that stand on the wrong side of a line, in a run with one line of each kind. */
function misplaced({ columns, marks: last }: WritesSnapshot, witness: Witness): string[] {
  const lines = [...columns.map(({ marks }) => marks), last];
  return columns.flatMap(({ id, cells }, at) =>
    cells.flatMap((cell, row) => {
      // That leaves out reads, elections, and an acknowledgement from a replica that had a newer version.
      if (id.startsWith('read') || !witness.had[row]?.has(cell?.request ?? NaN)) return [];
      const had = (kind: string) => witness.hadAt.get(kind)![row]?.has(cell!.request!) ?? false;
      const before = lines.slice(0, at + 1).flat();
      const after = lines.slice(at + 1).flat();
      const [next] = lines.slice(at + 1).flat();
      const wrong = [
        before.some(had) && 'it had the write before a line to its left',
        next && had(next) === Boolean(cell!.isLate) && `the line of the ${next} misleads`,
        after.length === 0 && cell!.isLate && 'it is late for no line',
      ];
      return wrong.flatMap((what) => (what ? `${id}, row ${row}, ${cell!.state}: ${what}` : []));
    }),
  );
}

function witnessed(run: Partial<Run>) {
  let witness!: Witness;
  const simulation = simulationOf(run, {
    observers: (replicas) => [(witness = new Witness(replicas))],
  });
  return { simulation, witness };
}

const MODES: readonly Mode[] = ['cp', 'ap', 'tunable'];
const CUTS = { mumbai: MUMBAI_CUTS, india: INDIA_CUTS };

/** Up to four faults, which may overlap, each with a payment from every phone just after it. */
const drawnRun = fc
  .record({
    scenario: fc.constantFrom('mumbai', 'mumbai', 'india' as const),
    mode: fc.constantFrom(...MODES),
    seed: fc.integer({ min: 1, max: 1000 }),
    levels: fc.tuple(fc.integer({ min: 1, max: 4 }), fc.integer({ min: 1, max: 4 })),
    faults: fc.array(
      fc.record({
        kind: fc.constantFrom('cut', 'cut', 'cut', 'crash', 'switch'),
        target: fc.nat(44),
        lasts: fc.integer({ min: 100, max: 3500 }),
      }),
      { minLength: 2, maxLength: 4 },
    ),
  })
  .map(({ scenario, mode, seed, levels, faults }): Partial<Run> => {
    const { hosts, clients } = resolved(runOf({ scenario }));
    const interventions = faults.flatMap(({ kind, target, lasts }, turn) => {
      const at = ms(2000 + 2500 * turn);
      const cuts = CUTS[scenario];
      const fault =
        kind === 'switch'
          ? [switchTo(MODES[target % 3]!, at)]
          : kind === 'cut'
            ? partition(cuts[target % cuts.length]!.fibres, at, at + ms(lasts))
            : outage(hosts[target % hosts.length]!.id, at, at + ms(lasts));
      return [...fault, ...clients.map(({ id }, own) => pay(at + ms(20 * own - 15), id, 10))];
    });
    const settings = [...TRAFFIC, ...(mode === 'tunable' ? quorums(...levels) : [])];
    return { scenario, mode, seed, settings, interventions: inOrder(interventions) };
  });

/** A cut and a crash, in either order, with payments under way at each and at its end. */
const racedFaults = fc
  .noBias(
    fc.record({
      mode: fc.constantFrom(...MODES),
      seed: fc.integer({ min: 1, max: 1000 }),
      levels: fc.tuple(fc.integer({ min: 1, max: 3 }), fc.integer({ min: 1, max: 4 })),
      cut: fc.constantFrom(...MUMBAI_CUTS),
      host: fc.constantFrom(...resolved(runOf({})).hosts.map(({ id }) => id)),
      times: fc.shuffledSubarray([2000, 3500, 5000, 6500].map(ms), { minLength: 4 }),
      leads: fc.array(fc.integer({ min: 0, max: ms(60) }), { minLength: 8, maxLength: 8 }),
    }),
  )
  .map(({ mode, seed, levels, cut, host, times, leads }): Partial<Run> => {
    const span = (at: number) =>
      times.slice(at, at + 2).toSorted((a, b) => a - b) as [number, number];
    const payments = leads.map((lead, at) =>
      pay(times[at >> 1]! - lead, at % 2 ? 'asha' : 'ravi', 10),
    );
    return {
      mode,
      seed,
      settings: [...TRAFFIC, ...(mode === 'tunable' ? quorums(...levels) : [])],
      interventions: inOrder(partition(cut.fibres, ...span(0)), outage(host, ...span(2)), payments),
    };
  });

const STORY = inOrder(
  partition(ISLAND, 5 * SECOND, 25 * SECOND),
  pay(ms(5050), 'asha', 400),
  pay(8 * SECOND, 'ravi', 300),
);
/** With this seed Nariman Point leads when the south is cut off. */
const story = (mode: Mode): Partial<Run> => ({
  mode,
  seed: 2,
  settings: TRAFFIC,
  interventions: STORY,
});

describe('the writes of every replica', () => {
  const agree = (met = new Set<string | undefined>()) =>
    fc.property(drawnRun, (run) => {
      const { simulation, witness } = witnessed(run);
      const read = readerOf();
      for (let time = ms(10); time < 14 * SECOND; time += ms(250)) {
        simulation.runUntil(time);
        const snapshot = read(simulation);
        expect(contradictions(snapshot, simulation, witness), `at ${time}`).toEqual([]);
        for (const { cells } of snapshot.columns) for (const cell of cells) met.add(cell?.state);
      }
    });

  it('agree with the logs, the stores, the outcomes and the lost writes, whatever the faults', async () => {
    const met = new Set<string | undefined>();
    // This seed is known to meet every state, which a fresh one need not.
    await fc.assert(agree(met), { seed: 1, numRuns: 20 });
    expect([...met]).toEqual(
      expect.arrayContaining(['confirmed', 'waiting', 'discarded', 'applied', 'lost', 'elected']),
    );
  });

  it('agree with them in runs of a fresh seed @prove', async () => {
    await fc.assert(agree(), { numRuns: 100 });
  });

  it('stand on the side of each fault on which they arrived, or are marked as copied later', async () => {
    const late = new Set<Mode | undefined>();
    await fc.assert(
      fc.property(racedFaults, (run) => {
        const { simulation, witness } = witnessed(run);
        const read = readerOf();
        for (let time = ms(2100); time < 9 * SECOND; time += ms(500)) {
          simulation.runUntil(time);
          const snapshot = read(simulation);
          expect(misplaced(snapshot, witness), `at ${time}`).toEqual([]);
          if (snapshot.columns.some(({ cells }) => cells.some((cell) => cell?.isLate)))
            late.add(run.mode);
        }
      }),
      { numRuns: sized(20, 500) },
    );
    expect(late).toEqual(new Set(MODES));
  });

  it.each(['cp', 'ap'] as const)('are contradicted if they are of another moment (%s)', (mode) => {
    const { simulation, witness } = witnessed(story(mode));
    simulation.runUntil(10 * SECOND);
    const before = readerOf()(simulation);
    simulation.runUntil(30 * SECOND);
    expect(contradictions(before, simulation, witness)).not.toEqual([]);
  });

  it('keep a cut-off leader’s tail in view, waiting and then discarded beside what replaced it', () => {
    const read = readerOf(9);
    expect(ofPhone(read(simulated(story('cp'), 24 * SECOND)), 'asha')).toEqual([
      'waiting waiting elected elected elected',
    ]);
    const during = read(simulated(story('cp'), 24 * SECOND)).columns;
    expect(during.find(({ marks }) => marks.includes('cut')).terms).toEqual([1, 2]);
    const later = read(simulated(story('cp'), 90 * SECOND));
    expect(later.columns.filter(({ terms }) => terms.length > 1)).toEqual([]);
    expect(ofPhone(later, 'asha')).toEqual(['discarded discarded - - -']);
    const [discarded, replacement] = later.columns.slice(
      later.columns.findIndex(({ marks }) => marks.includes('cut')),
    );
    expect([discarded!.terms, replacement!.terms]).toEqual([[1], [2]]);
    expect(replacement!.index).toBe(discarded!.index);
    expect(later.columns.flatMap(({ marks }) => marks)).toEqual(['cut', 'repair']);
  });

  it('keep a cut-off leader’s tail waiting, and its own, once the majority has compacted past it', () => {
    const settings = [...TRAFFIC, { path: 'services.main.raft.snapshotAfter', value: 8 }];
    const simulation = simulated({ ...story('cp'), settings }, 24 * SECOND);
    const snapshot = readerOf(9)(simulation);
    expect(ofPhone(snapshot, 'asha')).toEqual(['waiting waiting - - -']);
    // What the leader had committed before the cut is in the majority's snapshots.
    const before = snapshot.columns.find(({ cells }) => cells[0]?.state === 'confirmed')!;
    expect(before.cells.map((cell) => cell?.state)).toEqual(Array(5).fill('confirmed'));
  });

  it('are those of the chosen hosts, or of all replicas if none of those has one', () => {
    const simulation = simulated(story('cp'), 3 * SECOND);
    const rowsOf = (...hosts: string[]) => readerOf(9, hosts)(simulation).rows;
    expect(rowsOf('bkc', 'elsewhere').map(({ host }) => host)).toEqual(['bkc']);
    expect(rowsOf('elsewhere')).toHaveLength(5);
  });

  it('strike out one side’s writes at the repair, and bring them back at a seek', () => {
    const read = readerOf(9);
    const later = read(simulated(story('ap'), 90 * SECOND));
    expect(ofPhone(later, 'asha')).toEqual(['lost lost - - -']);
    // Ravi's balance was overwritten many times, by payments that were built on it.
    expect(ofPhone(later, 'ravi')).toEqual(['confirmed confirmed confirmed confirmed confirmed']);
    expect(ofPhone(read(simulated(story('ap'), 24 * SECOND)), 'asha')).toEqual([
      'confirmed confirmed - - -',
    ]);
  });

  it.each(MODES)(
    'are the same in a clone as in a run from the start, and leave the original alone (%s)',
    (mode) => {
      const original = simulated(story(mode), 10 * SECOND);
      const before = readerOf()(original);
      const clone = original.clone();
      clone.runUntil(30 * SECOND);
      expect(readerOf()(clone)).toEqual(readerOf()(simulated(story(mode), 30 * SECOND)));
      expect(readerOf()(original)).toEqual(before);
    },
  );

  it.each([
    { r: 2, w: 2, overlap: 0, state: 'stale' },
    { r: 2, w: 4, overlap: 1, state: 'read' },
  ])(
    'mark the W that acknowledged and the R that were read (R $r, W $w)',
    ({ r, w, overlap, state }) => {
      const fault = overlap === 0 ? partition(ISLAND, SECOND, 9 * SECOND) : [];
      const interventions = inOrder(fault, pay(3 * SECOND, 'ravi', 300), check(4 * SECOND, 'asha'));
      const run = { mode: 'tunable', settings: quorums(r, w), interventions } as const;
      const [write, read] = readerOf()(simulated(run, 5 * SECOND)).columns;
      expect(write!.cells.filter((cell) => cell?.isAcknowledger)).toHaveLength(w);
      expect(read!.cells.flatMap((cell) => cell?.state ?? [])).toEqual([state, state]);
      const both = read!.cells.filter((cell, row) => cell && write!.cells[row]?.isAcknowledger);
      expect(Math.min(1, both.length)).toBe(overlap);
    },
  );

  it('show a write that a forced failover dooms as at risk, and as lost once it is rolled back', () => {
    const takeover: Intervention = {
      kind: 'takeover',
      at: 3 * SECOND,
      service: 'main',
      host: 'worli',
      hosts: ['nariman-point', 'worli'],
    };
    const interventions = inOrder(
      partition(ISLAND, 2 * SECOND, 6 * SECOND),
      takeover,
      pay(4 * SECOND, 'ravi', 300),
    );
    const simulation = simulated({ mode: 'cp', interventions }, 5 * SECOND);
    expect(ofPhone(readerOf()(simulation), 'ravi')).toEqual([
      'no-op no-op at-risk at-risk at-risk',
    ]);
    simulation.runUntil(10 * SECOND);
    expect(simulation.measures().lostWrites).toHaveLength(1);
    expect(ofPhone(readerOf()(simulation), 'ravi')).toEqual(['- - lost lost lost']);
  });

  it.each(MODES)('take no more work in a run ten times as long (%s)', (mode) => {
    const simulation = simulationOf(story(mode));
    const read = readerOf();
    const workAt = (time: number) => {
      simulation.runUntil(time - SECOND);
      read(simulation);
      simulation.runUntil(time);
      const lookups = [
        vi.spyOn(OperationMap.prototype, 'get'),
        vi.spyOn(ChunkedList.prototype, 'at'),
      ];
      const copies = vi.spyOn(ChunkedList.prototype, 'toArray');
      const { columns } = read(simulation);
      const work = lookups.reduce((sum, { mock }) => sum + mock.calls.length, 0);
      expect(copies).not.toHaveBeenCalled();
      vi.restoreAllMocks();
      expect(columns.length).toBeLessThanOrEqual(20);
      return work;
    };
    const short = workAt(40 * SECOND);
    const long = workAt(400 * SECOND);
    expect(short).toBeGreaterThan(0);
    // Finding a phone's write is a binary search, which takes a few steps more.
    expect(long).toBeLessThan(1.15 * short);
  });
});

it('shows amounts from which each replica’s balance can be worked out', () => {
  const interventions = inOrder(
    partition(ISLAND, 4 * SECOND, 60 * SECOND),
    pay(8 * SECOND, 'asha', 400),
  );
  const settings = [{ path: 'traffic', value: 'round' }];
  const simulation = simulationOf(runOf({ mode: 'ap', settings, interventions }));
  simulation.runUntil(14 * SECOND);
  const { rows, columns } = readerOf()(simulation);
  const balances = rows.map((_, row) =>
    columns.reduce((left, { cells }) => left - (cells[row]?.amount ?? 0), 10_000),
  );
  expect(balances).toEqual(rows.map((_, host) => simulation.held(host, 'wallet')!.data));
  expect(new Set(balances).size).toBe(2);
});

it('keeps every payment that a partition of ten seconds lost in view, long after the repair', () => {
  const interventions = partition(ISLAND, 4 * SECOND, 14 * SECOND);
  const settings = [{ path: 'traffic', value: 'round' }];
  const simulation = simulationOf(runOf({ mode: 'ap', settings, interventions }));
  simulation.runUntil(60 * SECOND);
  const { columns } = readerOf(10)(simulation);
  const shown = columns.filter(({ cells }) => cells.some((cell) => cell?.state === 'lost'));
  expect(shown.length).toBeGreaterThan(2);
  expect(shown).toHaveLength(simulation.requests.lostWrites.length);
});

it('a cut that splits a side does not hand that side’s earlier writes to its parts', () => {
  const { fibres } = resolved(runOf({ scenario: 'mumbai' }));
  const around = fibres.filter(({ a, b }) => [a, b].includes('nariman-point')).map(({ id }) => id);
  const interventions = inOrder(
    { kind: 'cut', at: 2 * SECOND, fibres: around },
    pay(4 * SECOND, 'ravi', 100),
    { kind: 'cut', at: 6 * SECOND, fibres: ISLAND.filter((id) => !around.includes(id)) },
    pay(8 * SECOND, 'ravi', 200),
  );
  const run = runOf({ scenario: 'mumbai', mode: 'cp', interventions });
  const hasSide = (seconds: number, amount: number) =>
    readerOf()(simulated(run, seconds * SECOND))
      .columns.flatMap(({ cells }) => cells)
      .find((cell) => cell?.amount === amount)!.side !== undefined;
  expect([hasSide(5, 100), hasSide(9, 100), hasSide(9, 200)]).toEqual([true, false, true]);
});
