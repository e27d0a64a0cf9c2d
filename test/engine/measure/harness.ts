/** Metrics test harness: three last-writer-wins replicas whose messages the test delivers or drops. */
import { walletKind } from '../../../src/engine/datatypes/wallet/record.ts';
import { History } from '../../../src/engine/history/recorder.ts';
import type { LossReason, Flight, ReplicaView, Slot } from '../../../src/engine/kernel/ports.ts';
import { Measurer } from '../../../src/engine/measure/measurer.ts';
import { MissedWriteTracker } from '../../../src/engine/measure/missed-writes.ts';
import type { IndexedScenario } from '../../../src/engine/measure/world.ts';
import { INITIAL_VERSION_ID, packOperationId } from '../../../src/engine/model.ts';
import type {
  HeldVersion,
  Key,
  Operation,
  OperationId,
  Protocol,
  ProtocolTypes,
  Reply,
  Value,
  VersionId,
} from '../../../src/engine/model.ts';
import { scriptedProtocol } from '../kernel/harness.ts';
import { invocationOf } from '../history/history-records.ts';

interface Store {
  readonly versions: Map<Key, HeldVersion>;
  hints: { owner: number; version: HeldVersion }[];
}

const KEY = 'wallet';
const START: Value = { id: INITIAL_VERSION_ID, data: 600 };

/** A minimal last-writer-wins store: the only part of Dynamo that the measures inspect. */
const lww: Protocol<ProtocolTypes> = {
  ...scriptedProtocol,
  name: 'written down',
  agreesBy: 'versions',
  boot: () => ({ versions: new Map(), hints: [] }) satisfies Store,
  step: (state, input) => {
    if (input.kind !== 'deliver') return;
    const version = input.message as unknown as HeldVersion;
    const store = state as Store;
    const own = store.versions.get(version.key);
    if (!own || own.stamp[0] < version.stamp[0]) store.versions.set(version.key, version);
  },
  clone: (state) => ({
    versions: new Map((state as Store).versions),
    hints: [...(state as Store).hints],
  }),
  held: (state, key) => (state as Store).versions.get(key)?.value ?? START,
  versions: (state) => [...(state as Store).versions.values()],
  hintsFor: (state) => (state as Store).hints,
};

interface MutableView extends ReplicaView {
  up: boolean;
  state: object | undefined;
}

const WORLD: IndexedScenario = {
  sites: 3,
  fibres: [
    { a: 0, b: 1 },
    { a: 1, b: 2 },
  ],
  slots: [0, 1, 2].map((i) => ({ service: 0, replica: i, host: i, site: i, drift: 0 })),
  services: [
    { name: 'main', agreesBy: 'versions', slots: [0, 1, 2], keys: [KEY], driftBound: 10_000 },
  ],
  clientSlots: [0, 1, 2],
  merges: null,
  overwrites: true,
  duration: 60_000_000,
};

export const OK_REPLY = { outcome: 'ok', answeredBy: [] } as const;

export class MeasureHarness {
  now = 1_000_000;
  history = new History();
  measurer = new Measurer(WORLD, new MissedWriteTracker(WORLD));
  private readonly views: MutableView[];
  private ordinals = [0, 0, 0];
  private flights = 0;

  constructor() {
    this.views = [0, 1, 2].map((slot) => ({
      slot,
      service: 0,
      id: slot,
      host: slot,
      up: true,
      paused: false,
      outdated: false,
      clockOffset: 0,
      boots: 1,
      protocol: lww,
      state: lww.boot(slot, {}, []),
      journal: [],
      synced: 0,
    }));
    this.measurer.attach({ replicas: this.views, history: this.history });
    for (const slot of [0, 1, 2]) this.measurer.stepped(0, slot, { kind: 'started', now: 0 });
  }

  clone(): MeasureHarness {
    const copy = new MeasureHarness();
    copy.now = this.now;
    copy.ordinals = this.ordinals.slice();
    copy.flights = this.flights;
    this.views.forEach((view, slot) => {
      copy.views[slot]!.up = view.up;
      copy.views[slot]!.state = view.state && lww.clone(view.state);
    });
    copy.history = this.history.clone();
    copy.measurer = this.measurer.clone();
    copy.measurer.attach({ replicas: copy.views, history: copy.history });
    return copy;
  }

  newest(slot: Slot): VersionId {
    return lww.held(this.store(slot), KEY).id;
  }

  measures() {
    return this.measurer.measures(this.now);
  }

  store(slot: Slot): Store {
    return this.views[slot]!.state as Store;
  }

  wait(micros: number): void {
    this.now += micros;
  }

  invoke(client: number, op: Operation): OperationId {
    const id = packOperationId(client, this.ordinals[client]!++);
    const own = { deadline: this.now + 1_000_000, place: client, replica: client };
    this.history.invoke(invocationOf({ id, client, op, invokedAt: this.now, ...own }));
    return id;
  }

  complete(id: OperationId, reply: Partial<Reply>): void {
    this.history.complete(id, ++this.now, { outcome: 'ok', answeredBy: [], ...reply });
  }

  /** Runs a payment on the client's own replica only. `stamp` is the time on that replica's clock. */
  pay(client: number, stamp = this.now): VersionId {
    return this.put(client, { f: 'update', key: KEY, change: { kind: 'pay', amount: 1 } }, stamp);
  }

  /** Runs a blind write on the client's own replica only. `stamp` is that replica's clock. */
  write(client: number, data: number, stamp = this.now): VersionId {
    return this.put(client, { f: 'write', key: KEY, data }, stamp);
  }

  private put(
    client: number,
    op: Extract<Operation, { f: 'update' | 'write' }>,
    stamp: number,
  ): VersionId {
    const id = this.invoke(client, op);
    this.measurer.invoked(++this.now, client, { id, client, op });
    const held = lww.held(this.store(client), KEY);
    const seen = op.f === 'update' ? held : null;
    const data =
      op.f === 'update' ? walletKind.change(held, op.change, { replica: 0 })!.data : op.data;
    this.take(client, { key: KEY, value: { id, data }, stamp: [stamp, client], seen });
    this.measurer.responded(this.now, client, id, OK_REPLY);
    const left = data === null ? {} : { data };
    this.complete(id, { ...(seen ? { seen } : {}), ...left, answeredBy: [client] });
    return id;
  }

  check(client: number): VersionId {
    const op: Operation = { f: 'read', key: KEY };
    const id = this.invoke(client, op);
    this.measurer.invoked(++this.now, client, { id, client, op });
    const seen = lww.held(this.store(client), KEY);
    this.measurer.stepped(this.now, client, {
      kind: 'invoke',
      now: this.now,
      request: { id, client, op },
    });
    this.measurer.responded(this.now, client, id, OK_REPLY);
    this.complete(id, { seen, answeredBy: [client] });
    return seen.id;
  }

  /** Starts a replication message for a version that the sender holds. */
  send(version: VersionId, from: Slot, to: Slot, micros = 20_000): Flight {
    const payload = lww.versions(this.store(from)).find(({ value }) => value.id === version);
    const flight: Flight = {
      id: ++this.flights,
      service: 0,
      from,
      to,
      messageClass: 'copy',
      kind: 'copy',
      serves: version,
      carries: [version],
      cause: version,
      depth: 1,
      sentAt: this.now,
      route: [],
      dueAt: this.now + micros,
      status: 'flying',
      death: null,
      payload,
    };
    this.measurer.sent(flight);
    return flight;
  }

  deliver(flight: Flight): void {
    this.now = Math.max(this.now, flight.dueAt);
    flight.status = 'delivered';
    this.measurer.delivered(flight);
    this.take(flight.to, flight.payload as HeldVersion);
  }

  die(flight: Flight, why: LossReason, fibre = -1): void {
    flight.status = 'died';
    flight.death = { at: ++this.now, why, fibre, where: 500 };
    this.measurer.died(flight);
  }

  crash(slot: Slot): void {
    this.views[slot]!.up = false;
    this.views[slot]!.state = undefined;
    this.measurer.crashed(++this.now, slot);
  }

  restart(slot: Slot, store: Store = lww.boot(slot, {}, []) as Store): void {
    this.views[slot]!.up = true;
    this.views[slot]!.state = store;
    this.measurer.restarted(++this.now, slot);
  }

  cut(fibre: number): void {
    this.measurer.cutChanged(++this.now, fibre, true);
  }

  heal(fibre: number): void {
    this.measurer.cutChanged(++this.now, fibre, false);
  }

  hold(slot: Slot, version: VersionId, owner: number): void {
    const held = lww.versions(this.store(slot)).find(({ value }) => value.id === version)!;
    this.store(slot).hints.push({ owner, version: held });
  }

  private take(slot: Slot, version: HeldVersion): void {
    const input = {
      kind: 'deliver',
      now: this.now,
      from: slot,
      message: version as unknown as { kind: string },
    } as const;
    lww.step(this.views[slot]!.state!, input, {}, NO_EFFECTS);
    this.measurer.stepped(this.now, slot, input);
  }
}

const NO_EFFECTS = {
  call: () => {},
  send: () => {},
  setTimer: () => {},
  cancelTimer: () => {},
  respond: () => {},
  persist: () => {},
  persistMeanwhile: () => true,
  note: () => {},
};
