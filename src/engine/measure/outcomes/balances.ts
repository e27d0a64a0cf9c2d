/**
 * Sums up how the clients' payments and deposits have changed each account. The sums are
 * incremental: each call reads only the requests that are new.
 */
import { amountOf } from '../../model.ts';
import { RequestCursor } from './cursor.ts';
import { isSent } from './judge.ts';
import type { RequestJudgeInput } from './judge.ts';

/**
 * The lowest and the highest possible value of an amount. The two differ if some requests timed
 * out, because those may or may not have taken effect.
 */
export interface AmountRange {
  readonly least: number;
  readonly most: number;
}

const UNCHANGED: AmountRange = { least: 0, most: 0 };

export class BalanceTally {
  private readonly cursor = new RequestCursor();
  /**
   * The change of each account's balance, keyed by "service/key". An entry is null once something
   * other than a payment or a deposit may have changed the account.
   */
  private readonly changes = new Map<string, AmountRange | null>();

  changeOf(source: RequestJudgeInput, service: string, key: string): AmountRange | null {
    this.cursor.advance(source, (request) => {
      if (!isSent(request) || request.op.f === 'read') return;
      const { op, outcome } = request;
      const before = this.read(request.service, op.key);
      if (!before || (outcome !== 'ok' && outcome !== 'unknown')) return;
      const name = `${request.service}/${op.key}`;
      if (op.f !== 'update' || op.change.kind === 'act') return void this.changes.set(name, null);
      const change = (op.change.kind === 'pay' ? -1 : 1) * amountOf(op.change);
      const otherwise = outcome === 'ok' ? change : 0;
      this.changes.set(name, {
        least: before.least + Math.min(change, otherwise),
        most: before.most + Math.max(change, otherwise),
      });
    });
    return this.read(service, key);
  }

  private read(service: string, key: string): AmountRange | null {
    const known = this.changes.get(`${service}/${key}`);
    return known === undefined ? UNCHANGED : known;
  }
}
