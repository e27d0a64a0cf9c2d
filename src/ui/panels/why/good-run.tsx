/** Why the answers of a run without a contradiction fit: the one order in which they can be read. */
import { useMemo } from 'react';
import type { OperationRecord } from '../../../engine/index.ts';
import type { Messages } from '../../../words/en.ts';
import type { ProofMessages } from '../../../words/load-proof.ts';
import { useApp, useWords } from '../../base/context.ts';
import { Mark } from '../../base/icons/icons.tsx';
import { linkTerms } from '../../base/terms.tsx';
import { oneStory } from '../../proof/one-story.ts';
import { markOf } from '../../told/counts.ts';
import { answersOf, caseOf, clientName } from '../../told/evidence.ts';
import type { Case } from '../../told/evidence.ts';
import { amountAsked, balanceTold } from '../../told/phone-text.ts';
import '../../proof/good-run.css';

/** Enough to see how one leads to the next. */
const LISTED = 8;

export function GoodRun({ says: { good: says } }: { readonly says: ProofMessages }) {
  const words = useWords();
  const [scenario, operations] = [
    useApp((state) => state.scenario),
    useApp((state) => state.slice.operations),
  ];
  const all = useMemo(() => caseOf(words, scenario, operations), [words, scenario, operations]);
  const latest = answersOf(operations).at(-1);
  const own = useMemo(
    () => operations.filter((one) => latest && isOfWallet(one, latest)),
    [operations, latest],
  );
  const story = useMemo(() => oneStory(own), [own]);
  if (story.length === 0) return <p>{says.none}</p>;
  const shown = story.slice(-LISTED);
  const had = shown.length === story.length ? story[0]?.seen?.data : null;
  const failed = own.filter(({ outcome }) => outcome === 'failed').length;
  const told = new Set(story);
  const pending = own.filter((one) => one.outcome === 'unknown' && !told.has(one)).length;
  return (
    <>
      <p className="panel-lead">{linkTerms(says.lead)}</p>
      {had != null && <p>{says.began({ amount: had })}</p>}
      {shown.length < story.length && (
        <p className="second">{says.latest({ n: shown.length, of: story.length })}</p>
      )}
      <ol className="good-run">
        {shown.map((one) => (
          <li key={one.id}>
            <Mark kind={markOf(one)} />
            <span>
              <b>{stepText(all, one)}</b> {leftText(words, one)}
              <small>
                {one.outcome === 'unknown'
                  ? says.unheard
                  : words.operations.at({ from: one.invokedAt, to: one.finishedAt })}
              </small>
            </span>
          </li>
        ))}
      </ol>
      <p>
        {says.clock} {failed > 0 && says.failed({ n: failed })}{' '}
        {pending > 0 && says.pending({ n: pending })}
      </p>
    </>
  );
}

const isOfWallet = (one: OperationRecord, { service, op }: OperationRecord): boolean =>
  one.service === service && one.op.key === op.key;

function stepText(all: Case, one: OperationRecord): string {
  const { operations, verdict } = all.words;
  const name = clientName(all, one);
  const amount = amountAsked(one);
  const told = balanceTold(one) ?? 0;
  if (one.outcome === 'declined') return verdict.steps.declined({ name, left: told });
  if (one.op.f === 'read') return verdict.steps.saw({ name, sees: told });
  if (one.op.f === 'update' && one.op.change.kind === 'pay')
    return verdict.steps.paid({ name, amount });
  return `${name}: ${one.op.f === 'update' ? operations.add({ amount }) : operations.write({ amount })}`;
}

/** What a change left behind, as its answer told it. */
function leftText({ outcome }: Messages, one: OperationRecord): string | null {
  if (one.op.f !== 'update' || one.outcome !== 'ok') return null;
  const left = balanceTold(one);
  return left === null ? null : outcome.left({ left });
}
