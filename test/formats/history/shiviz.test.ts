import { expect, test } from 'vitest';
import { createSimulation, mumbai } from '../../../src/library.ts';
import { RunLog } from '../../../src/engine/diagram/run-log.ts';
import { SHIVIZ_PARSER, formatShivizLog } from '../../../src/formats/history/shiviz.ts';
import { ms, pay, runOf, simulated } from '../../engine/runs.ts';

interface Event {
  readonly host: string;
  readonly clock: Readonly<Record<string, number>>;
  readonly event: string;
}

function eventsIn(text: string): Event[] {
  const [parser, delimiter, ...lines] = text.split('\n');
  expect([parser, delimiter]).toEqual([SHIVIZ_PARSER, '']);
  return [...lines.join('\n').matchAll(new RegExp(SHIVIZ_PARSER, 'gm'))].map(({ groups }) => ({
    host: groups!['host']!,
    clock: JSON.parse(groups!['clock']!) as Event['clock'],
    event: groups!['event']!,
  }));
}

const isBefore = (a: Event, b: Event): boolean =>
  Object.entries(a.clock).every(([host, count]) => (b.clock[host] ?? 0) >= count);

test('ShiViz vector clocks count each host’s events and propagate with messages', () => {
  const log = new RunLog();
  const run = runOf({ interventions: [pay(ms(1100), 'asha', 100)] });
  const simulation = simulated(run, ms(1050), { observers: () => [log] });
  log.begin(simulation);
  simulation.runUntil(ms(1300));
  const events = eventsIn(formatShivizLog(log, simulation));
  const counts = new Map<string, number>();
  for (const { host, clock } of events) {
    counts.set(host, (counts.get(host) ?? 0) + 1);
    expect(clock[host]).toBe(counts.get(host));
  }
  const find = (host: string, event: string): Event =>
    events.find((each) => each.host === host && each.event === event)!;
  const asked = find('asha', 'request to nariman-point');
  const chain = [
    asked,
    find('nariman-point', 'request from asha'),
    find('nariman-point', 'forward to bkc'),
    find('bkc', 'forward from nariman-point'),
    find('asha', 'reply from nariman-point'),
  ];
  for (let i = 1; i < chain.length; i++) {
    expect(isBefore(chain[i - 1]!, chain[i]!)).toBe(true);
    expect(isBefore(chain[i]!, chain[i - 1]!)).toBe(false);
  }
  const vashi = events.filter(({ host }) => host === 'vashi');
  expect(vashi.some((each) => !isBefore(asked, each) && !isBefore(each, asked))).toBe(true);
});

test('ShiViz process names stay distinct when ids contain spaces or would collide', () => {
  const renamed = JSON.stringify(mumbai)
    .replaceAll('"nariman-point"', '"Fort Area"')
    .replaceAll('"bkc"', '"Fort_Area"')
    .replaceAll('"worli"', '"client-vashi"')
    .replaceAll('"asha"', '"आशा जी"')
    .replaceAll('"ravi"', '"vashi"');
  const log = new RunLog();
  const interventions = [pay(ms(1100), 'आशा जी', 100), pay(ms(1100), 'vashi', 100)];
  const run = runOf({ scenario: JSON.parse(renamed), interventions });
  const simulation = createSimulation(run, { observers: () => [log] });
  log.begin(simulation);
  simulation.runUntil(ms(1300));
  const counts = new Map<string, number>();
  for (const { host, clock } of eventsIn(formatShivizLog(log, simulation))) {
    counts.set(host, (counts.get(host) ?? 0) + 1);
    expect(clock[host], host).toBe(counts.get(host));
  }
  expect(counts.size).toBe(mumbai.hosts.length + 2);
  expect([...counts.keys()]).toEqual(expect.arrayContaining(['Fort_Area', 'आशा_जी', 'vashi']));
});
