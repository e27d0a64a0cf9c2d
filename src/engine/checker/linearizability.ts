/**
 * Checks a whole run for linearizability online, that is, event by event as the run proceeds. Each
 * key of each service has its own `RegisterChecker`. That is enough because linearizability is a
 * local property: a history is linearizable if the history of each key is (Herlihy & Wing 1990).
 */
import { ServiceKeyMap } from '../history/by-key.ts';
import type { HistoryEvent } from '../history/history.ts';
import { PreSwitchVersions } from './pre-switch-versions.ts';
import { RegisterChecker } from './register.ts';
import type { Verdict, Violation } from './verdict.ts';

export class LinearizabilityChecker {
  private registers = new ServiceKeyMap<RegisterChecker>();
  private violated = false;
  private readonly startsMidRun: boolean;

  /**
   * Set `startsMidRun` if the checker starts when a service switches to another replication mode.
   * Such a checker has not seen the earlier operations.
   */
  constructor(startsMidRun = false) {
    this.startsMidRun = startsMidRun;
  }

  /**
   * Processes the next event. Returns a violation if this event proves one, and null otherwise.
   *
   * A separate checker (values.ts) verifies the amounts that operations return. If it rejected this
   * event, pass its violation as `wrongValue`, which then takes priority over any violation found
   * here.
   */
  push(event: HistoryEvent, wrongValue: Violation | null = null): Violation | null {
    const { service, key } = event;
    let register = this.registers.get(service, key);
    if (!register) {
      register = new RegisterChecker(this.startsMidRun ? new PreSwitchVersions() : null);
      this.registers.set(service, key, register);
    }
    const wrongOrder = register.push(event);
    const found = wrongValue ?? wrongOrder;
    if (found) this.violated = true;
    return found;
  }

  /** Records a violation on a key that this checker does not follow, such as a merging wallet. */
  markViolated(): void {
    this.violated = true;
  }

  verdict(): Verdict {
    return this.violated ? 'violated' : 'ok';
  }

  clone(): LinearizabilityChecker {
    const copy = new LinearizabilityChecker(this.startsMidRun);
    copy.violated = this.violated;
    copy.registers = this.registers.clone((register) => register.clone());
    return copy;
  }
}

/**
 * Returns the verdict on the operations since each service's latest mode switch, or on the whole
 * run if no service has switched.
 */
export function verdictSinceSwitch(
  wholeRun: LinearizabilityChecker,
  sinceSwitch: readonly LinearizabilityChecker[],
): Verdict {
  const overall = wholeRun.verdict();
  if (sinceSwitch.length === 0 || overall === 'ok') return overall;
  return sinceSwitch.some((checker) => checker.verdict() === 'violated') ? 'violated' : 'ok';
}
