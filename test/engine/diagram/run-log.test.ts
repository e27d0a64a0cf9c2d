import { describe, expect, test } from 'vitest';
import { createSimulation } from '../../../src/engine/internal.ts';
import type { Flight, Run } from '../../../src/engine/internal.ts';
import type { CloneableObserver } from '../../../src/engine/kernel/ports.ts';
import { RunLog } from '../../../src/engine/diagram/run-log.ts';
import { runWith } from '../../playground/opening/opening-run.ts';

/** Records which received message caused each sent one. Assumes no disk latency, so sends are immediate. */
class Witness implements CloneableObserver {
  readonly after = new Map<number, number | null>();
  private taken: { readonly id: number; readonly slot: number } | null = null;
  private stepping: { readonly id: number; readonly slot: number } | null = null;

  clone(): Witness {
    return this;
  }
  delivered({ id, to }: Flight): void {
    this.taken = { id, slot: to };
  }
  stepped(_: number, slot: number): void {
    this.stepping = this.taken?.slot === slot ? this.taken : null;
    this.taken = null;
  }
  sent({ id, from }: Flight): void {
    this.after.set(id, from >= 0 && this.stepping?.slot === from ? this.stepping.id : null);
  }
}

function logged(run: Run, until: number): { log: RunLog; witness: Witness } {
  const log = new RunLog();
  const witness = new Witness();
  const simulation = createSimulation(run, { observers: () => [log, witness] });
  log.begin(simulation);
  simulation.runUntil(until);
  return { log, witness };
}

describe.each(['cp', 'ap', 'tunable'] as const)(
  'the message log behind the space-time diagram, in %s mode',
  (mode) => {
    const run = { ...runWith(mode), scenario: 'mumbai-island-cut', interventions: [] };

    test('links each message to the received message that caused it', () => {
      const { log, witness } = logged(run, 13_000_000);
      let led = 0;
      let begun = 0;
      const byId = new Map([...log.loggedMessages].map((one) => [one.flight.id, one]));
      for (const { flight, causedBy } of log.loggedMessages) {
        expect([flight.id, causedBy]).toEqual([flight.id, witness.after.get(flight.id) ?? null]);
        if (causedBy === null) {
          begun++;
          expect(flight.depth).toBe(0);
        } else {
          led++;
          expect(byId.get(causedBy)?.flight.depth).toBe(flight.depth - 1);
        }
      }
      expect(led).toBeGreaterThan(1000);
      expect(begun).toBeGreaterThan(1000);
    });
  },
);
