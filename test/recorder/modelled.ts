/** The recorder's experiment, run on our own modes and written in the recorder's format. */
import '../../src/entries/systems.ts';
import { readRunFile } from '../../src/formats/scenario/run-file.ts';
import type { Mode, OperationRecord, Simulation } from '../../src/engine/internal.ts';
import { SECOND, check, ms, partition, simulated, update } from '../engine/runs.ts';
import { CUT_MS, END_MS, REPAIR_MS, SIDES, TIMEOUT_MS, requestOf, TURN_MS } from './schedule.mjs';

/** A simulated client waits for its answer, so each kind of request has enough clients to take turns. */
const CLIENTS = TIMEOUT_MS / TURN_MS + 4;
/** Our Raft has elected its leader by then. */
const START = 2 * SECOND;
const FINAL = START + ms(END_MS + 2 * TIMEOUT_MS);
const HOSTS = { minority: ['n1', 'n2'], majority: ['n3', 'n4', 'n5'] } as const;
type Side = keyof typeof HOSTS;

const sideOf = (client: number): Side => SIDES[client % 2] as Side;

const read = readRunFile(
  JSON.stringify({
    version: 1,
    name: 'recorded',
    duration: FINAL + ms(TIMEOUT_MS),
    sites: SIDES.map((id, i) => ({ id, lon: 72.82 + i / 20, lat: 19.05 })),
    fibres: [{ id: 'switch', a: 'minority', b: 'majority', latency: 100 }],
    hosts: Object.entries(HOSTS).flatMap(([site, ids]) => ids.map((id) => ({ id, site }))),
    services: {
      main: {
        mode: 'cp',
        switchable: true,
        initial: { set: 0 },
        keys: { set: { kind: 'set', join: 'merge' } },
        raft: { start: { n1: { elapsed: SECOND } } },
      },
    },
    clients: Array.from({ length: CLIENTS }, (_, i) => ({
      id: `c${i}`,
      service: 'main',
      host: HOSTS[sideOf(i)][0],
      key: 'set',
      access: 100,
      deadline: ms(TIMEOUT_MS),
    })),
  }),
);

if (!read.ok) throw new Error(JSON.stringify(read.problem));
const { scenario } = read.file.run;

const requests = Array.from({ length: END_MS / TURN_MS }, (_, turn) => {
  const at = START + ms(turn * TURN_MS);
  const client = `c${turn % CLIENTS}`;
  const { value } = requestOf(turn);
  return value === null
    ? check(at, client, 'set')
    : update(at, client, 'set', { kind: 'act', name: 'add', fields: { item: String(value) } });
});

function eventsOf(simulation: Simulation, one: OperationRecord, process: number) {
  const { op, outcome, invokedAt, finishedAt, seen } = one;
  const isFinal = invokedAt === FINAL;
  const { side, value } = requestOf(isFinal ? 3 : (invokedAt - START) / ms(TURN_MS));
  const common = {
    process,
    f: op.f === 'read' ? 'read' : 'add',
    value,
    side,
    ...(isFinal && { 'final?': true }),
  };
  const type = outcome === 'ok' ? 'ok' : outcome === 'unknown' && op.f !== 'read' ? 'info' : 'fail';
  const items = type === 'ok' && op.f === 'read' && simulation.show('main', 'set', seen!)!.items;
  return [
    { ...common, type: 'invoke', time: invokedAt },
    { ...common, type, ...(items && { value: items.map(Number) }), time: finishedAt },
  ];
}

/** The leader, if the mode has one, is with the minority. Reads are hedged, as in the playground. */
export function modelledHistory(mode: Mode, seed: number): string {
  const cut = START + ms(CUT_MS);
  const repair = START + ms(REPAIR_MS);
  const interventions = [
    ...requests,
    ...partition(['switch'], cut, repair),
    check(FINAL, 'c3', 'set'),
  ];
  const simulation = simulated({
    scenario,
    mode,
    seed,
    settings: [{ path: 'hedgedRequests', value: true }],
    interventions: interventions.toSorted((a, b) => a.at - b.at),
  });
  const nemesis = (f: string, time: number) => ({ process: 'nemesis', type: 'info', f, time });
  return [
    ...simulation.history.flatMap((one, process) => eventsOf(simulation, one, process)),
    ...[nemesis('start-partition', cut), nemesis('stop-partition', repair)].flatMap((one) => [
      one,
      one,
    ]),
  ]
    .toSorted((a, b) => a.time - b.time)
    .map((event) => `${JSON.stringify({ ...event, time: (event.time - START) * 1000 })}\n`)
    .join('');
}
