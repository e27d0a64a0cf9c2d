/** Puts a safeguard's measured outcomes into words. */
import { excessHarmOf } from '../../../engine/internal.ts';
import type { SafeguardHarm, SafeguardOutcome, SafeguardRow } from '../../../engine/internal.ts';
import type { Messages } from '../../../ui/text/en.ts';
import { safeguardNames } from '../../../ui/wording/safeguards.ts';
import type { SafeguardMessages } from './text/en.ts';

export function currentOutcomeText(
  words: Messages,
  text: SafeguardMessages,
  now: SafeguardOutcome,
): string {
  const count = now.staleRead + now.lostWrite + now.otherAnomaly;
  const parts = [
    now.requests === 0 ? text.noRequests : text.answered(now),
    now.newLeaders > 0 && text.newLeaders({ count: now.newLeaders }),
    now.answered > 0 && (count === 0 ? text.noAnomaly : words.outcomes.count.anomalies({ count })),
  ];
  return text.now({ outcome: parts.filter(Boolean).join(', ') });
}

const MAX_LISTED_HARMS = 2;

/**
 * Returns two sentences about a safeguard. `result` describes the run's outcome with the safeguard
 * off. `note` describes the outcome with the safeguard on, unless the run on screen already makes
 * that outcome evident.
 */
export function safeguardResultText(
  words: Messages,
  text: SafeguardMessages,
  row: SafeguardRow,
  isOn: boolean,
): readonly [result: string, note: string] {
  const harms = row.harms.slice(0, MAX_LISTED_HARMS);
  if (harms.length === 0) return [row.isChance ? text.chance : text.noHarm, ''];
  const describe = (listed: readonly SafeguardHarm[], measured: SafeguardOutcome): string =>
    listed
      .map((harm) => {
        if (harm === 'behind') return text.behind({ time: excessHarmOf(harm, row) });
        if (harm === 'unanswered') return text.answered(measured);
        return (harm === 'newLeaders' ? text[harm] : words.outcomes.count[harm])({
          count: measured[harm],
        });
      })
      .join(', ');
  const outcome = describe(harms, row.off);
  const counted = harms.filter((harm) => harm !== 'behind');
  const needsBaseline = counted.some(
    (harm) => !isOn || (harm !== 'unanswered' && harm !== 'newLeaders' && row.on[harm] > 0),
  );
  const baseline = needsBaseline ? text.with({ outcome: describe(counted, row.on) }) : '';
  if (row.alsoOff.length === 0) return [text.without({ outcome }), baseline];
  const names = safeguardNames(words, row.alsoOff);
  return [text.withoutBoth({ names, outcome }), `${baseline} ${text.hidden({ names })}`.trim()];
}
