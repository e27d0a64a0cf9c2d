/**
 * Online linearizability checker for a whole run. One register checker per (service, key) suffices because
 * linearizability is local (Herlihy & Wing 1990).
 */
import { ByKey } from '../history/by-key.ts';
import type { HistoryEvent } from '../history/history.ts';
import { PreSwitchVersions } from './pre-switch-versions.ts';
import { RegisterChecker } from './register.ts';
import type { Verdict, Violation } from './verdict.ts';

export class LinearizabilityChecker {
  private registers = new ByKey<RegisterChecker>();
  private violated = false;
  private readonly startsMidRun: boolean;

  /** Set `midway` if the checker starts mid-run, at a mode switch, and so has not seen the earlier operations. */
  constructor(startsMidRun = false) {
    this.startsMidRun = startsMidRun;
  }

  /**
   * Processes the next event. Returns the violation that the event makes certain, or null. `wrongValue` is
   * what the value checker found in it, and comes first.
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

/** The verdict on the operations since each service's latest mode switch, or on the whole run if none has switched. */
export function verdictSinceSwitch(
  wholeRun: LinearizabilityChecker,
  sinceSwitch: readonly LinearizabilityChecker[],
): Verdict {
  const overall = wholeRun.verdict();
  if (sinceSwitch.length === 0 || overall === 'ok') return overall;
  return sinceSwitch.some((checker) => checker.verdict() === 'violated') ? 'violated' : 'ok';
}
