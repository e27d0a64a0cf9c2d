/** Shown for CRDT data instead of a linearizability verdict: convergence, lost writes and recent operations. */
import { useMemo } from 'react';
import type { OperationRecord } from '../../../../engine/index.ts';
import { loadProof } from '../../../../i18n/proof/load.ts';
import type { ProofMessages } from '../../../../i18n/proof/en.ts';
import { useApp, useMessages } from '../../../../kit/context.ts';
import { OutcomeMark } from '../../../../kit/icons/icons.tsx';
import { usePanelChunk } from '../../../../kit/lazy.ts';
import { operationMarkKind } from '../../../../wording/counts.ts';
import {
  operationsWithReplies,
  evidenceContext,
  clientName,
} from '../../../../wording/evidence.ts';
import type { EvidenceContext } from '../../../../wording/evidence.ts';
import { contentEditOf } from '../../../../wording/content-edit.ts';
import { amountAsked, balanceInReply } from '../../../../wording/phone-text.ts';
import './good-run.css';

const LISTED = 8;

export function MergedRun() {
  const strings = usePanelChunk(loadProof);
  return strings && <MergedVerdict says={strings} />;
}

function MergedVerdict({ says: strings }: { readonly says: ProofMessages }) {
  const slice = useApp((state) => state.slice);
  const { merged } = strings;
  const { unlike, compared = 0, lost = 0 } = slice.meters;
  const confirmed = slice.operations.filter(
    ({ op, outcome }) => op.f !== 'read' && outcome === 'ok',
  );
  const n = confirmed.length;
  return (
    <>
      <Stock says={strings} />
      <p>{merged.lead}</p>
      <ul>
        <li>{unlike ? merged.unlike(unlike) : merged.alike({ n: compared })}</li>
        <li>{lost > 0 ? merged.lost({ n, lost }) : merged.kept({ n })}</li>
      </ul>
      <Latest says={strings} />
    </>
  );
}

export function Stock({ says: strings }: { readonly says: ProofMessages }) {
  const words = useMessages();
  const slice = useApp((state) => state.slice);
  const { sold } = slice;
  if (!sold) return null;
  const { merged } = strings;
  const { belowZero: below = 0 } = slice.meters;
  if (sold.paid <= sold.had) return <p>{merged.enough(sold)}</p>;
  return (
    <>
      <p className="panel-lead">{words.verdict.paidFrom(sold)}</p>
      <p>{below > 0 ? merged.worst({ below }) : merged.unaware}</p>
    </>
  );
}

interface Line {
  readonly one: OperationRecord;
  readonly text: string;
}

/** Lists operations in order of completion. A client's consecutive typed characters merge into one line. */
function linesOf(
  evidence: EvidenceContext,
  { acts }: ProofMessages,
  answers: readonly OperationRecord[],
): Line[] {
  const { steps } = evidence.words.verdict;
  const lines: Line[] = [];
  const typing = new Map<number, { readonly at: number; readonly what: string }>();
  for (const one of answers.toSorted((a, b) => a.finishedIndex - b.finishedIndex)) {
    const who = clientName(evidence, one);
    const own = one.outcome === 'ok' ? contentEditOf(one) : null;
    const before = typing.get(one.client);
    if (own?.f === 'write') {
      const what = (before?.what ?? '') + own.what;
      const at = before?.at ?? lines.length;
      typing.set(one.client, { at, what });
      lines[at] = { one, text: acts.write.did({ who, what: what.trim() }) };
      continue;
    }
    typing.delete(one.client);
    const balance = balanceInReply(one) ?? 0;
    const text = own
      ? acts[own.f].did({ who, what: own.what })
      : one.outcome === 'declined'
        ? steps.declined({ name: who, left: balance })
        : one.op.f === 'read'
          ? steps.saw({ name: who, sees: balance })
          : steps.paid({ name: who, amount: amountAsked(one) });
    lines.push({ one, text });
  }
  return lines;
}

function Latest({ says: strings }: { readonly says: ProofMessages }) {
  const words = useMessages();
  const [scenario, operations] = [
    useApp((state) => state.scenario),
    useApp((state) => state.slice.operations),
  ];
  const lines = useMemo(
    () =>
      linesOf(
        evidenceContext(words, scenario, []),
        strings,
        operationsWithReplies(operations),
      ).slice(-LISTED),
    [words, scenario, strings, operations],
  );
  if (lines.length === 0) return null;
  return (
    <>
      <h3>{strings.merged.latest}</h3>
      <ol className="good-run">
        {lines.map(({ one, text }) => (
          <li key={one.id}>
            <OutcomeMark kind={operationMarkKind(one)} />
            <span>
              <b>{text}</b>
              <small>{words.operations.at({ from: one.invokedAt, to: one.finishedAt })}</small>
            </span>
          </li>
        ))}
      </ol>
    </>
  );
}
