/**
 * The page that recommends a consistency level for the user's sites, and shows which failures that
 * level survives. The input form and the details are in collapsible sections.
 */
import { type ReactNode, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { DEFAULT_SURVIVAL_GOAL, hasUserCostInputs, realKeyCountOf } from '../../model.ts';
import type { DecisionFile, FailureFamily } from '../../model.ts';
import { loadDecideText } from '../text/decide/load.ts';
import { loadResultGridText } from '../grid/text/load.ts';
import { loadProblemMessages } from '../../../ui/text/problems/load.ts';
import type { DecideMessages } from '../text/decide/en.ts';
import type { GridMessages } from '../grid/text/en.ts';
import type { ProblemMessages } from '../../../ui/text/problems/en.ts';
import { decisionReport } from '../../reports/decision/report.ts';
import { decisionProblemText, decisionNoteText } from '../../reports/decision/text.ts';
import { decisionLevelName, decisionSubtitle } from '../../reports/decision/text.ts';
import type { DecisionNote, MeasuredGrid } from '../../reports/decision/text.ts';
import { bullets } from '../../reports/report.ts';
import { encodeDecision, roundTripTableNotes } from './state/decision-draft.ts';
import { useShell } from '../../../ui/kit/context.ts';
import { usePanelChunk } from '../../../ui/kit/lazy.ts';
import { PrintedReport, renderReportNode } from '../../reports/report-view.tsx';
import { LayoutPage } from '../layout-page.tsx';
import { SurvivalResults } from '../survival.tsx';
import { decisionSummary, survivalWordingOf } from '../../reports/decision/summary.ts';
import { DecisionForm } from './answers.tsx';
import { decisionDraft } from './state/draft.ts';
import { useCompletedLoadResults } from './load.tsx';
import { ScrollableRegion } from './results.tsx';
import { loadDecisionFromUrl, useDecisionGrid } from './use-decision-grid.ts';
import { DetailSections } from './detail-sections.tsx';
import './decide.css';

/** The page that compares consistency levels for the user's data centres. */
export function DecidePanel() {
  const text = usePanelChunk(loadDecideText);
  const strings = usePanelChunk(loadResultGridText);
  const problems = usePanelChunk(loadProblemMessages);
  return (
    text &&
    strings &&
    problems && (
      <LayoutPage>
        <Decide text={text} gridText={strings} problems={problems} />
      </LayoutPage>
    )
  );
}

interface DecideProps {
  readonly text: DecideMessages;
  readonly gridText: GridMessages;
  readonly problems: ProblemMessages;
}

function Decide({ text, gridText, problems }: DecideProps) {
  const { app } = useShell();
  useState(() => loadDecisionFromUrl(app));
  const {
    file: typed,
    table: pasted,
    selectedSites,
    problem: unread,
  } = useStore(decisionDraft.store);
  const [hasCosts, askForCosts] = useState(false);
  const [hasExports, askForExports] = useState(false);
  const grid = useDecisionGrid(typed, unread, hasCosts || hasExports);
  const { file, resolved, problem, plan } = grid;
  const { results = null, priced = null } = grid.value ?? {};
  // Exports include costs, which need extra simulations. `priced` is the results including those
  // simulations, and `results` is what the screen shows. Offer exports only once the two are the
  // same, so that an export never differs from the screen.
  const exported = priced === results ? results : null;
  const printed = hasCosts ? exported : results;
  const imported = useMemo(
    () => (pasted ? roundTripTableNotes(pasted, selectedSites) : []),
    [pasted, selectedSites],
  );
  const warnings: DecisionNote[] = [...imported, ...(resolved.ok ? resolved.value.warnings : [])];
  return (
    <div className="decide">
      <FormSection text={text} file={typed} hasProblem={Boolean(problem)}>
        <DecisionForm
          text={text}
          file={typed}
          table={pasted}
          selectedSites={selectedSites}
          keyCount={plan ? realKeyCountOf(plan) : undefined}
        />
      </FormSection>
      <div className="decide-results">
        {problem && (
          <p role="alert" className="decide-problem">
            {decisionProblemText(text, problems, problem)}
          </p>
        )}
        {plan && (
          <>
            <Verdict
              text={text}
              grid={grid}
              warnings={warnings}
              canPrint={printed !== null}
              goal={typed.survive ?? DEFAULT_SURVIVAL_GOAL}
            />
            <Warnings text={text} warnings={warnings} />
            <DetailSections
              text={text}
              gridText={gridText}
              grid={grid}
              warnings={warnings}
              prices={typed.prices}
              exported={exported}
              onOpenCosts={askForCosts}
              onOpenExports={askForExports}
            />
            {results && (
              <Paper
                text={text}
                results={results}
                file={file}
                warnings={warnings}
                hasCosts={hasCosts && exported !== null}
              />
            )}
          </>
        )}
      </div>
    </div>
  );
}

/** The collapsible section around the form. It stays expanded while the input has a problem. */
function FormSection(props: {
  readonly text: DecideMessages;
  readonly file: DecisionFile;
  readonly hasProblem: boolean;
  readonly children: ReactNode;
}) {
  const { text, file, hasProblem, children } = props;
  const [isEditing, setEditing] = useState(false);
  if (hasProblem && !isEditing) setEditing(true);
  return (
    <details
      className="decide-answers"
      open={isEditing}
      onToggle={({ currentTarget }) => setEditing(currentTarget.open)}
    >
      <summary>
        {text.answers.change} <small>{decisionSubtitle(text, file)}</small>
      </summary>
      {children}
    </details>
  );
}

function Warnings(props: {
  readonly text: DecideMessages;
  readonly warnings: readonly DecisionNote[];
}) {
  const { text } = props;
  // Omit the warning about an even split of replicas, because the table of failures already shows
  // its effect.
  const shown = props.warnings.filter(({ kind }) => kind !== 'even-split');
  if (shown.length === 0) return null;
  return (
    <div className="decide-warnings">
      <ScrollableRegion label={text.answers.warnings}>
        {renderReportNode(bullets(shown.map((warning) => decisionNoteText(text, warning))))}
      </ScrollableRegion>
    </div>
  );
}

/**
 * Shows the recommended consistency level, and the table of failures that it survives. Until the
 * recommendation is ready, it shows the table of the first level instead, adding each row as soon
 * as it is measured.
 */
function Verdict(props: {
  readonly text: DecideMessages;
  readonly grid: ReturnType<typeof useDecisionGrid>;
  readonly goal: FailureFamily;
  readonly canPrint: boolean;
  readonly warnings: readonly DecisionNote[];
}) {
  const { text, grid, goal } = props;
  const { advice, firstTable } = grid.value!;
  const change = advice?.change;
  const summary = advice
    ? decisionSummary(text, advice, props.warnings)
    : {
        wording: survivalWordingOf(text, grid.plan!),
        title: text.survival.titleOf({ level: decisionLevelName(text, grid.plan!.rows[0]!.level) }),
        table: firstTable,
      };
  return (
    <SurvivalResults
      label={text.verdict.label}
      summary={{ ...summary, goal }}
      progress={grid.progress}
      canPrint={props.canPrint}
      onGoal={(survive) => decisionDraft.edit({ survive })}
      onApply={change?.isCure ? () => decisionDraft.applyChange(change.plan.decision) : null}
    />
  );
}

function Paper(props: {
  readonly text: DecideMessages;
  readonly results: MeasuredGrid;
  readonly file: DecisionFile;
  readonly warnings: readonly DecisionNote[];
  readonly hasCosts: boolean;
}) {
  const { text, results, file, warnings } = props;
  const { language } = useShell();
  const load = useCompletedLoadResults(results.plan.decision);
  const [date] = useState(() => new Date());
  const encodedDecision = useMemo(() => encodeDecision(file), [file]);
  return (
    <PrintedReport
      report={decisionReport(text, results, {
        language,
        date,
        warnings,
        load,
        encodedDecision,
        hasCosts: props.hasCosts || hasUserCostInputs(results.plan.decision),
      })}
    />
  );
}
