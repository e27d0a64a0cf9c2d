import { describe, expect, test } from 'vitest';
import { createSimulation } from '../../../src/library.ts';
import type { Run } from '../../../src/library.ts';
import { MOST_DRAWN } from '../../../src/worker/space-time/select-messages.ts';
import type { DiagramFilter, Diagram } from '../../../src/worker/space-time/messages.ts';
import {
  MAX_LOGGED_MESSAGES,
  DiagramBuilder,
} from '../../../src/worker/space-time/diagram-builder.ts';
import { ISLAND, pay, runOf } from '../../engine/runs.ts';
import { OPENING_INTERVENTIONS, runWith } from '../../features/opening/opening-run.ts';

/** By this time, 200 clients have sent more messages than the diagram builder retains. */
const UNTIL = 12_000_000;
const PORTS = { createSimulation, wallMs: () => 0 };
const FILTER: DiagramFilter = {
  until: 0,
  visibleDuration: 400_000,
  clientIndices: [0, 1],
  messageClasses: ['request', 'copy', 'answer', 'vote', 'repair'],
  onlyEndpoint: null,
  onlyOperation: 0,
  hidesRepeats: true,
  selectedItem: null,
};

function buildDiagram(builder: DiagramBuilder, filter: Partial<DiagramFilter>): Diagram {
  const asked = { ...FILTER, ...filter };
  while (builder.simulateTowards(asked, 1) < asked.until);
  return builder.build(asked);
}

/** Normalises a diagram for comparison by removing in-flight messages' arrival times, which rerouting can change. */
const told = (diagram: Diagram): unknown => ({
  ...diagram,
  messages: diagram.messages.map(({ dueAt, ...rest }) => [rest, rest.status === 'flying' || dueAt]),
});

const fresh = (run: Run, filter: Partial<DiagramFilter>): Diagram =>
  buildDiagram(new DiagramBuilder(run, PORTS), filter);

describe('the space-time diagram builder', () => {
  test.each(['cp', 'ap'] as const)(
    'gives the same diagram regardless of earlier seeks (%s mode)',
    (mode) => {
      const run = runWith(mode);
      const builder = new DiagramBuilder(run, PORTS);
      for (const until of [2_100_000, 4_000_000, 1_050_000, 2_450_000, 2_440_000, 1_200_000]) {
        const diagram = buildDiagram(builder, { until });
        expect(told(diagram)).toEqual(told(fresh(run, { until })));
        expect(diagram.messages.length).toBeGreaterThan(5);
      }
    },
  );

  test('keeps the diagram up to date after new interventions, new branches and mode changes', () => {
    const run = runWith('ap');
    const builder = new DiagramBuilder(
      { ...run, interventions: OPENING_INTERVENTIONS.slice(0, 3) },
      PORTS,
    );
    buildDiagram(builder, { until: 2_300_000 });
    for (const interventions of [
      OPENING_INTERVENTIONS,
      OPENING_INTERVENTIONS.slice(0, 2),
      [pay(500_000, 'ravi', 50)],
      OPENING_INTERVENTIONS,
    ]) {
      const forked = { ...run, interventions };
      builder.switchToRun(forked);
      expect(buildDiagram(builder, { until: 2_700_000 })).toEqual(
        fresh(forked, { until: 2_700_000 }),
      );
    }
    const other = runWith('cp');
    builder.switchToRun(other);
    expect(buildDiagram(builder, { until: 2_700_000 })).toEqual(fresh(other, { until: 2_700_000 }));
  });

  test('the number of messages drawn is capped, and the rest are counted as omitted', () => {
    const run = runOf({ settings: [{ path: 'crowd.size', value: 200 }] });
    const builder = new DiagramBuilder(run, PORTS);
    const all = ['request', 'copy', 'answer', 'vote', 'repair', 'beat'] as const;
    for (const hidesRepeats of [true, false]) {
      const { messages, leftOut, stretches } = buildDiagram(builder, {
        until: UNTIL,
        visibleDuration: 500_000,
        messageClasses: all,
        hidesRepeats,
      });
      expect(messages.length).toBeLessThanOrEqual(MOST_DRAWN);
      expect(leftOut.hiddenClients).toBeGreaterThan(100);
      if (hidesRepeats) expect(leftOut.repeats).toBeGreaterThan(1000);
      else expect(leftOut.overLimit).toBeGreaterThan(1000);
      if (!hidesRepeats) continue;
      const simulation = createSimulation(run);
      const met = new Set<number>();
      simulation.runUntil(stretches[0]!.from - 1);
      for (;;) {
        for (const { id } of simulation.flights(0)) met.add(id);
        if (simulation.nextAt() > UNTIL) break;
        simulation.runUntil(simulation.nextAt());
      }
      const told =
        leftOut.hiddenClients + leftOut.hiddenKinds + leftOut.repeats + leftOut.overLimit;
      expect(told + messages.length).toBe(met.size);
      // The run exceeds the retention limit, so older messages were evicted.
      expect(simulation.messages.sent).toBeGreaterThan(MAX_LOGGED_MESSAGES);
    }
  });

  test('hides repetitive messages, such as failed vote requests, and shortens that part of the time axis', () => {
    // The minority side requests votes unsuccessfully for 10 s.
    const run = runOf({
      interventions: [
        pay(1_000_000, 'asha', 100),
        { kind: 'cut', at: 2_000_000, fibres: ISLAND },
        pay(12_000_000, 'ravi', 100),
      ],
    });
    const filter = { until: 12_500_000, visibleDuration: 1_000_000 };
    const [short, long] = [true, false].map((hidesRepeats) =>
      fresh(run, { ...filter, hidesRepeats }),
    );
    const payments = (diagram: Diagram): number => diagram.operations.length;
    expect([payments(short!), payments(long!)]).toEqual([2, 1]);
    expect(short!.leftOut.repeats).toBeGreaterThan(300);
    expect(long!.leftOut.repeats).toBe(0);
    const asked = fresh(run, { ...filter, messageClasses: ['beat'] });
    expect(asked.messages.length).toBeGreaterThan(100);
  });
});
