/**
 * See why: a contradiction in one plain sentence, its picture, why its answers have no order, the cause,
 * and the moment on the map.
 */
import { useMemo, useRef, useState } from 'react';
import { useShallow } from 'zustand/shallow';
import type {
  FoundViolation,
  Intervention,
  LostWrite,
  OperationRecord,
} from '../../../engine/index.ts';
import { lookedAt } from '../../../store/run/looked.ts';
import { leadingViolation } from '../../../store/run/recounts.ts';
import { loadProof } from '../../../words/load-proof.ts';
import type { ProofMessages } from '../../../words/load-proof.ts';
import { useApp, useShell, useWords } from '../../base/context.ts';
import { usePanelPart } from '../../base/late.ts';
import { amountAsked, toldAs } from '../../told/phone-text.ts';
import { causeText, isSplitBrain } from '../../proof/cause-text.ts';
import { HalfMark, ProofPicture } from '../../proof/proof-picture.tsx';
import { runHeadline, runProof } from '../../proof/run-proof.ts';
import type { RunProof } from '../../proof/run-proof.ts';
import { showMoment } from '../../proof/show-moment.ts';
import { answersOf, caseOf, clientName } from '../../told/evidence.ts';
import type { Case } from '../../told/evidence.ts';
import { rows } from '../judge/rows.ts';
import { PanelRow } from '../panel-row.tsx';
import { OperationTable } from '../operations/operations.tsx';
import type { Role } from '../operations/operations.tsx';
import { Panel } from '../../base/panel/panel.tsx';
import { linkTerms } from '../../base/terms.tsx';
import { MergedRun } from '../../proof/merged-run.tsx';
import { GoodRun } from './good-run.tsx';
import { MessagesRow } from '../space-time/messages-row.tsx';

/** A crowd contradicts itself by the hundred; nobody reads on for so long. */
const MOST_LISTED = 20;

/** What every part of the panel speaks of. */
interface Told {
  readonly all: Case;
  readonly says: ProofMessages;
  readonly acts: readonly Intervention[];
  readonly violations: readonly FoundViolation[];
  readonly lostWrites: readonly LostWrite[];
}

export function WhyPanel() {
  const words = useWords();
  const says = usePanelPart(loadProof);
  const merges = useApp(({ scenario }) => lookedAt(scenario).merges);
  if (!merges) return says && <Why says={says} />;
  return (
    <Panel title={words.verdict.seeWhy}>
      <MergedRun />
      <MessagesRow />
      <Answers />
    </Panel>
  );
}

function Why({ says }: { readonly says: ProofMessages }) {
  const words = useWords();
  const { app } = useShell();
  const [scenario, run, violations, lostWrites] = useApp(
    useShallow((state) => [
      state.scenario,
      state.run,
      state.slice.violations,
      state.slice.lostWrites,
    ]),
  );
  // All that a contradiction is about is over when it is found: a crowd's further doings change nothing.
  const told = useMemo(
    (): Told => ({
      all: caseOf(words, scenario, app.store.getState().slice.operations),
      says,
      acts: [...scenario.timeline, ...run.interventions],
      violations,
      lostWrites,
    }),
    [words, scenario, app, says, run, violations, lostWrites],
  );
  // By its place in the history: another run may be loaded while the panel is open.
  const [chosen, setChosen] = useState(() => leadingViolation(app.store.getState().slice)?.at);
  const lead = useRef<HTMLParagraphElement>(null);
  const shown = violations.find(({ at }) => at === chosen) ?? violations[0];
  if (!shown) {
    return (
      <Panel title={words.verdict.seeWhy}>
        <GoodRun says={says} />
        <PanelRow panel="ladder" row={rows.ladder} />
        <MessagesRow />
        <Answers />
      </Panel>
    );
  }
  const choose = (at: number) => {
    setChosen(at);
    lead.current?.scrollIntoView({ block: 'nearest' });
  };
  return (
    <Panel title={words.verdict.seeWhy}>
      <Proof told={told} violation={shown} lead={lead} />
      <PanelRow panel="ladder" row={rows.ladder} />
      <MessagesRow about={shown} />
      <LostWrites told={told} />
      {violations.length > 1 && <Contradictions told={told} shown={shown} choose={choose} />}
    </Panel>
  );
}

function Answers() {
  const operations = useApp((state) => state.slice.operations);
  return <OperationTable operations={answersOf(operations)} />;
}

function Proof({
  told,
  violation,
  lead,
}: {
  readonly told: Told;
  readonly violation: FoundViolation;
  readonly lead: React.Ref<HTMLParagraphElement>;
}) {
  const { says, all, acts } = told;
  const { app, screen } = useShell();
  const proof = useMemo(() => runProof(says, all, violation, acts), [says, all, violation, acts]);
  return linkTerms(
    <>
      <p className="panel-lead" ref={lead} aria-live="polite">
        {proof.headline}
      </p>
      {proof.detail !== null && <p>{proof.detail}</p>}
      <ProofPicture picture={proof.picture} label={says.picture} />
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
      <h3>{says.cause.label}</h3>
      <p>{proof.cause}</p>
      {isSplitBrain(all, violation) && <p>{says.cause.splitBrain}</p>}
      {proof.fine !== null && <p>{proof.fine}</p>}
      <button
        type="button"
        className="button proof-show"
        onClick={() => showMoment(app, screen, violation)}
      >
        {says.show}
      </button>
      <details className="proof-table">
        <summary>{says.asTable}</summary>
        <OperationTable operations={inOrder(proof)} roles={rolesOf(says, proof)} />
        <p className="second">
          {says.at({ at: violation.time })} {says.basis[violation.basis]}
        </p>
      </details>
    </>,
  );
}

const inOrder = ({ operations }: RunProof): RunProof['operations'] =>
  operations.toSorted((a, b) => a.invokedIndex - b.invokedIndex);

/** The first two must each come before the other; what both started from is innocent. */
function rolesOf(says: ProofMessages, { operations, must }: RunProof): ReadonlyMap<number, Role> {
  if (!must) return new Map();
  return new Map(
    operations.map(({ id }, place): [number, Role] => [
      id,
      place < 2
        ? { kind: 'clash', text: says.roles.clash }
        : { kind: 'origin', text: says.roles.origin },
    ]),
  );
}

/** What was confirmed and then forgotten, each with its cause. */
function LostWrites({ told: { all, says, acts, lostWrites } }: { readonly told: Told }) {
  const { words } = all;
  const repaired = useApp(({ playhead }) =>
    acts.some(({ kind, at }) => kind === 'heal' && at <= playhead),
  );
  const lost = lostWrites.flatMap((write) => {
    const writer = all.operations.get(write.version);
    return writer ? [{ write, writer }] : [];
  });
  if (lost.length === 0) return null;
  const listed = lost.slice(0, MOST_LISTED);
  return (
    <>
      <h3>
        {listed.length === lost.length
          ? says.lost
          : says.lostFirst({ n: listed.length, of: lost.length })}
      </h3>
      {listed.map(({ write, writer }) => (
        <p key={write.version}>
          {words.verdict.lost({
            a: clientName(all, writer),
            amount: amountAsked(writer),
            repaired,
          })}{' '}
          {says.lostCause[write.cause]} {whoLostText(says, all, writer)}
        </p>
      ))}
    </>
  );
}

/** Whose loss it is: of a wallet's money, as far as only the wallet is simulated. */
function whoLostText(says: ProofMessages, all: Case, writer: OperationRecord): string {
  const { op } = writer;
  if (op.f !== 'update' || !says.whoLost) return '';
  return says.whoLost[toldAs(op.change)]({
    who: clientName(all, writer),
    amount: amountAsked(writer),
  });
}

/** Every contradiction of the run, the first ones if they are many; each opens its proof. */
function Contradictions({
  told: { says, all, violations },
  shown,
  choose,
}: {
  readonly told: Told;
  readonly shown: FoundViolation;
  readonly choose: (at: number) => void;
}) {
  const listed = violations.slice(0, MOST_LISTED);
  return (
    <>
      <h3>{says.list({ n: listed.length, of: violations.length })}</h3>
      <ol className="plain-list">
        {listed.map((violation) => (
          <li key={violation.at}>
            <button
              type="button"
              className="panel-row"
              aria-current={violation === shown}
              onClick={() => choose(violation.at)}
            >
              <b>{runHeadline(all, violation)}</b>
              <small>
                {says.at({ at: violation.time })} {causeText(says, all, violation)}
              </small>
            </button>
          </li>
        ))}
      </ol>
    </>
  );
}
