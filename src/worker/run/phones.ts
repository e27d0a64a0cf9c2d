/** Describes what each client with a phone on screen has asked, and what it was told. */
import { freshnessTimeOf } from '../../engine/internal.ts';
import type {
  ClientId,
  ClientSettings,
  Micros,
  OperationRecord,
  Scenario,
  Simulation,
  Value,
} from '../../engine/internal.ts';
import { displayedDataOf, phoneKeyOf } from '../../engine/summary/focus.ts';
import type { DisplayedData } from '../../engine/summary/focus.ts';
import type { PhoneState } from '../../engine/summary/types.ts';
import { staleDurationOf } from './out-of-date.ts';

/** The fields of a phone that come from the checkers. */
type PhoneVerdicts = Pick<PhoneState, 'judged' | 'session'>;
type UnjudgedPhone = Omit<PhoneState, keyof PhoneVerdicts>;

function reportedValue(record: OperationRecord): Value | null {
  if (record.outcome === 'declined') return record.seen ?? null;
  if (record.outcome !== 'ok') return null;
  if (record.op.f === 'read') return record.seen ?? null;
  const { data, is } = record.reply ?? {};
  return data === undefined ? null : { id: record.id, data, ...(is !== undefined && { is }) };
}

function phoneOf(
  simulation: Simulation,
  client: ClientSettings,
  index: ClientId,
  focus: DisplayedData,
): UnjudgedPhone {
  const { key } = focus;
  const own = simulation.operations.ofClient(index);
  // Every client starts out knowing the initial value.
  const initial = simulation.scenario.services[client.service]?.initial[key] ?? null;
  let known: Value = { id: 0, ...simulation.initialContent(client.service, key) };
  let repliedAt: Micros = 0;
  let latest: Micros | undefined;
  for (const record of own.toSorted((a, b) => a.finishedIndex - b.finishedIndex)) {
    const value = record.op.key === key ? reportedValue(record) : null;
    if (!value) continue;
    known = value;
    repliedAt = record.finishedAt;
    latest = freshnessTimeOf(record);
  }
  const lastOperation = own.findLast(({ op }) => op.key === key) ?? null;
  const awaitsOtherKey = own.some((record) => record.outcome === null && record !== lastOperation);
  return {
    client: client.id,
    name: client.id,
    key,
    balance: known.data,
    displayValue: simulation.show(client.service, key, known),
    repliedAt: initial === null && repliedAt === 0 ? null : repliedAt,
    ...(latest !== undefined && { asOf: latest }),
    lastOperation,
    ...(awaitsOtherKey && { awaitsOtherKey }),
    staleFor: staleDurationOf(simulation, focus, known, repliedAt),
  };
}

export function phonesOf(
  simulation: Simulation,
  scenario: Scenario,
  verdictsOf: (client: ClientId, lastOperation: OperationRecord | null) => PhoneVerdicts,
): PhoneState[] {
  const focus = displayedDataOf(scenario);
  return scenario.clients.flatMap((client, index) => {
    const key = phoneKeyOf(scenario, focus, client);
    if (key === null) return [];
    const phone = phoneOf(simulation, client, index, { ...focus, key });
    return { ...phone, ...verdictsOf(index, phone.lastOperation) };
  });
}
