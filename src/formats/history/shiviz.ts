/** Exports a run's messages and protocol events, with vector clocks, for the space-time visualizer ShiViz. */
import type { Simulation } from '../../engine/internal.ts';
import { hasReachedReceiver } from '../../engine/internal.ts';
import type { RunLog } from '../../engine/internal.ts';

/**
 * The regular expression with which ShiViz parses our log. It is written as line 1 of the log. Line
 * 2, the execution delimiter, is left empty.
 */
export const SHIVIZ_PARSER = String.raw`(?<host>\S*) (?<clock>{.*})\n(?<event>.*)`;

type Clock = ReadonlyMap<string, number>;

interface LoggedEvent {
  readonly order: number;
  /**
   * The host or client at which the event happens: a replica's index among all replicas of the run,
   * or `-1 - clientIndex` for a client.
   */
  readonly line: number;
  readonly text: string;
  readonly sentMessageId?: number;
  readonly receivedMessageId?: number;
}

/** Formats the whole log. Vector clocks start at zero at the start of the log. */
export function formatShivizLog(log: RunLog, { scenario, replicas }: Simulation): string {
  const names = namesOf(scenario);
  const nameOf = (line: number): string =>
    line >= 0
      ? (names.hosts[replicas[line]?.host ?? -1] ?? `copy-${line}`)
      : (names.clients[-1 - line] ?? String(line));
  const clocks = new Map<string, Clock>();
  const carried = new Map<number, Clock>();
  const lines = eventsOf(log, nameOf).map(({ line, text, sentMessageId, receivedMessageId }) => {
    const host = nameOf(line);
    const clock = new Map(clocks.get(host));
    for (const [other, count] of carried.get(receivedMessageId ?? -1) ?? []) {
      clock.set(other, Math.max(count, clock.get(other) ?? 0));
    }
    clock.set(host, (clock.get(host) ?? 0) + 1);
    clocks.set(host, clock);
    if (sentMessageId !== undefined) carried.set(sentMessageId, clock);
    return `${host} ${JSON.stringify(Object.fromEntries(clock))}\n${text}\n`;
  });
  return `${SHIVIZ_PARSER}\n\n${lines.join('')}`;
}

/**
 * Gives each host and client a unique name without spaces, because ShiViz truncates a name at its
 * first space and merges processes with equal names.
 */
function namesOf({ hosts, clients }: Simulation['scenario']) {
  const taken = new Set<string>();
  const distinct = (id: string): string => {
    const plain = id.replaceAll(/\s/g, '_');
    let name = plain;
    for (let n = 2; taken.has(name); n++) name = `${plain}-${n}`;
    taken.add(name);
    return name;
  };
  const hostIds = new Set(hosts.map(({ id }) => id));
  return {
    hosts: hosts.map(({ id }) => distinct(id)),
    clients: clients.map(({ id }) => distinct(hostIds.has(id) ? `client-${id}` : id)),
  };
}

function eventsOf(log: RunLog, nameOf: (line: number) => string): readonly LoggedEvent[] {
  const events: LoggedEvent[] = log.notes.map(({ order, slot, note }) => ({
    order,
    line: slot,
    text: note.kind,
  }));
  for (const loggedMessage of log.loggedMessages) {
    const { id, from, to, kind, sentAt, death } = loggedMessage.flight;
    // Omit the send of a message that was already in flight when the log began.
    if (sentAt >= log.since) {
      const text = `${kind} to ${nameOf(to)}${death ? `, died: ${death.why}` : ''}`;
      events.push({ order: loggedMessage.sendOrder, line: from, text, sentMessageId: id });
    }
    if (!hasReachedReceiver(loggedMessage) || loggedMessage.endedAt === Infinity) continue;
    events.push({
      order: loggedMessage.endOrder,
      line: to,
      text: `${kind} from ${nameOf(from)}`,
      receivedMessageId: id,
    });
  }
  return events.toSorted((a, b) => a.order - b.order);
}
