import { useMemo, useRef, useState } from 'react';
import { useShallow } from 'zustand/shallow';
import type {
  FoundViolation,
  Intervention,
  LostWrite,
  OperationRecord,
} from '../../../engine/index.ts';
import { focusOf } from '../../../store/run/focus.ts';
import { leadingViolation, violationsIn } from '../../../store/run/recounts.ts';
import { outcomesIn } from '../../../worker/shared/metrics.ts';
import { loadProof } from '../../../i18n/catalogues.ts';
import type { ProofMessages } from '../../../i18n/proof/en.ts';
import { useApp, useShell, useMessages } from '../../base/context.ts';
import { usePanelChunk } from '../../base/lazy.ts';
import { amountAsked, changeVerb } from '../../text/phone-text.ts';
import { causeText, isSplitBrain } from '../../proof/cause-text.ts';
import { HalfMark, ProofPicture } from '../../proof/proof-picture.tsx';
import { runHeadline, runProof } from '../../proof/run-proof.ts';
import type { RunProof } from '../../proof/run-proof.ts';
import { showMoment } from '../../proof/show-moment.ts';
import { operationsWithReplies, evidenceContext, clientName } from '../../text/evidence.ts';
import type { EvidenceContext } from '../../text/evidence.ts';
import { PanelRow } from '../panel-row.tsx';
import { OperationTable } from '../operations/operations.tsx';
import type { OperationProofRole } from '../operations/operations.tsx';
import { Panel } from '../../base/panel/panel.tsx';
import { linkTerms } from '../../base/terms.tsx';
import { MergedRun } from '../../proof/merged-run.tsx';
import { Button, RowButton } from '../../base/buttons.tsx';
import { GoodRun } from './good-run.tsx';
import { MessagesRow } from '../space-time/messages-row.tsx';

/** Maximum length of each list in this panel, because a run with many clients can have hundreds of violations. */
const MOST_LISTED = 20;

interface WhyPanelData {
  readonly all: EvidenceContext;
  readonly says: ProofMessages;
  readonly acts: readonly Intervention[];
  readonly violations: readonly FoundViolation[];
  readonly lostWrites: readonly LostWrite[];
}

export function WhyPanel() {
  const words = useMessages();
  const strings = usePanelChunk(loadProof);
  const merges = useApp(({ scenario }) => focusOf(scenario).merges);
  if (!merges) return strings && <Why says={strings} />;
  return (
    <Panel title={words.verdict.seeWhy}>
      <MergedRun />
      <MessagesRow />
      <Answers />
    </Panel>
  );
}

function Why({ says: strings }: { readonly says: ProofMessages }) {
  const words = useMessages();
  const { app } = useShell();
  const [scenario, run, violations, lostWrites] = useApp(
    useShallow((state) => [
      state.scenario,
      state.run,
      state.slice.violations,
      state.slice.lostWrites,
    ]),
  );
  // `operations` is not a dependency, because the operations in a violation are finished and never change.
  const data = useMemo((): WhyPanelData => {
    const { slice, showWholeRun } = app.store.getState();
    const outcomes = outcomesIn(slice, showWholeRun);
    const all = evidenceContext(words, scenario, slice.operations);
    const { since } = outcomes.window;
    return {
      all,
      says: strings,
      acts: [...scenario.timeline, ...run.interventions],
      violations: violationsIn({ ...slice, violations }, outcomes),
      lostWrites: lostWrites
        .filter(({ version }) => (all.operations.get(version)?.invokedAt ?? 0) >= since)
        .slice(0, outcomes.lostWrite),
    };
  }, [words, scenario, app, strings, run, violations, lostWrites]);
  // Remember the chosen violation by its history index (`at`), since reloading the run replaces the objects.
  const [chosen, setChosen] = useState(() => {
    const { slice, showWholeRun } = app.store.getState();
    return leadingViolation(slice, outcomesIn(slice, showWholeRun))?.at;
  });
  // The caption may quote a lost write that no violation involves. The panel then begins with the lost writes.
  const quoted = useApp(
    ({ slice, showWholeRun }) => outcomesIn(slice, showWholeRun).example?.lost?.version,
  );
  const lead = useRef<HTMLParagraphElement>(null);
  const shown = violations.find(({ at }) => at === chosen) ?? violations[0];
  if (!shown) {
    return (
      <Panel title={words.verdict.seeWhy}>
        <LostWrites told={data} />
        <GoodRun says={strings} />
        <PanelRow panel="ladder" />
        <MessagesRow />
        <Answers />
      </Panel>
    );
  }
  const choose = (at: number) => {
    setChosen(at);
    lead.current?.scrollIntoView({ block: 'nearest' });
  };
  const isLossFirst = quoted !== undefined && !shown.operations.includes(quoted);
  return (
    <Panel title={words.verdict.seeWhy}>
      {isLossFirst && <LostWrites told={data} />}
      <Proof told={data} violation={shown} lead={lead} />
      <PanelRow panel="ladder" />
      <MessagesRow about={shown} />
      {!isLossFirst && <LostWrites told={data} />}
      {violations.length > 1 && <ViolationList told={data} shown={shown} choose={choose} />}
    </Panel>
  );
}

function Answers() {
  const operations = useApp((state) => state.slice.operations);
  return <OperationTable operations={operationsWithReplies(operations)} />;
}

function Proof({
  told: data,
  violation,
  lead,
}: {
  readonly told: WhyPanelData;
  readonly violation: FoundViolation;
  readonly lead: React.Ref<HTMLParagraphElement>;
}) {
  const { says: strings, all: evidence, acts } = data;
  const { app, screen } = useShell();
  const proof = useMemo(
    () => runProof(strings, evidence, violation, acts),
    [strings, evidence, violation, acts],
  );
  return linkTerms(
    <>
      <p className="panel-lead" ref={lead} aria-live="polite">
        {proof.headline}
      </p>
      {proof.detail !== null && <p>{proof.detail}</p>}
      <ProofPicture picture={proof.picture} label={strings.picture} />
      {proof.must && (
        <ul className="proof-must">
          {(['after', 'before'] as const).map((half) => (
            <li key={half}>
              <HalfMark half={half} />
              <span>{proof.must?.[half]}</span>
            </li>
          ))}
        </ul>
      )}
      <h3>{strings.cause.label}</h3>
      <p>{proof.cause}</p>
      {isSplitBrain(evidence, violation) && <p>{strings.cause.splitBrain}</p>}
      {proof.fine !== null && <p>{proof.fine}</p>}
      <Button className="proof-show" onClick={() => showMoment(app, screen, violation)}>
        {strings.show}
      </Button>
      <details className="proof-table">
        <summary>{strings.asTable}</summary>
        <OperationTable operations={inOrder(proof)} roles={rolesOf(strings, proof)} />
        <p className="second">
          {strings.at({ at: violation.time })} {strings.basis[violation.basis]}
        </p>
      </details>
    </>,
  );
}

const inOrder = ({ operations }: RunProof): RunProof['operations'] =>
  operations.toSorted((a, b) => a.invokedIndex - b.invokedIndex);

/**
 * Gives each operation in a violation's proof its role. The first two conflict with each other (`clash`). The others
 * wrote the values that were read (`origin`).
 */
function rolesOf(
  strings: ProofMessages,
  { operations, must }: RunProof,
): ReadonlyMap<number, OperationProofRole> {
  if (!must) return new Map();
  return new Map(
    operations.map(({ id }, place): [number, OperationProofRole] => [
      id,
      place < 2
        ? { kind: 'clash', text: strings.roles.clash }
        : { kind: 'origin', text: strings.roles.origin },
    ]),
  );
}

function LostWrites({
  told: { all: evidence, says: strings, acts, lostWrites },
}: {
  readonly told: WhyPanelData;
}) {
  const { words } = evidence;
  const repaired = useApp(({ playhead }) =>
    acts.some(({ kind, at }) => kind === 'heal' && at <= playhead),
  );
  const lost = lostWrites.flatMap((write) => {
    const writer = evidence.operations.get(write.version);
    return writer ? [{ write, writer }] : [];
  });
  if (lost.length === 0) return null;
  const listed = lost
    .toSorted((a, b) => Number(b.writer.byHand) - Number(a.writer.byHand))
    .slice(0, MOST_LISTED);
  return (
    <>
      <h3>
        {listed.length === lost.length
          ? strings.lost
          : strings.lostSome({ n: listed.length, of: lost.length })}
      </h3>
      {listed.map(({ write, writer }) => (
        <p key={write.version}>
          {words.verdict.lost({
            a: clientName(evidence, writer),
            amount: amountAsked(writer),
            repaired,
          })}{' '}
          {strings.lostCause[write.cause]} {whoLostText(strings, evidence, writer)}
        </p>
      ))}
    </>
  );
}

/** Says who loses money when `writer`'s update is lost. */
function whoLostText(
  strings: ProofMessages,
  evidence: EvidenceContext,
  writer: OperationRecord,
): string {
  const { op } = writer;
  if (op.f !== 'update' || !strings.whoLost) return '';
  return strings.whoLost[changeVerb(op.change)]({
    who: clientName(evidence, writer),
    amount: amountAsked(writer),
  });
}

function ViolationList({
  told: { says: strings, all: evidence, violations, acts },
  shown,
  choose,
}: {
  readonly told: WhyPanelData;
  readonly shown: FoundViolation;
  readonly choose: (at: number) => void;
}) {
  const listed = violations.slice(0, MOST_LISTED);
  return (
    <>
      <h3>{strings.list}</h3>
      <ol className="plain-list">
        {listed.map((violation) => (
          <li key={violation.at}>
            <RowButton aria-current={violation === shown} onClick={() => choose(violation.at)}>
              <b>{runHeadline(evidence, violation)}</b>
              <small>
                {strings.at({ at: violation.time })} {causeText(strings, evidence, violation, acts)}
              </small>
            </RowButton>
          </li>
        ))}
      </ol>
    </>
  );
}
