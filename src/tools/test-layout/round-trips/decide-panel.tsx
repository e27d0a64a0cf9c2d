/**
 * The page that recommends a consistency level for the user's sites, and shows which failures that
 * level survives. The input form and the details are in collapsible sections.
 */
import { type ReactNode, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { LIMITS } from '../../../engine/internal.ts';
import {
  DEFAULT_SURVIVAL_GOAL,
  DEFAULT_PRICES,
  hasUserCostInputs,
  realKeyCountOf,
} from '../../model.ts';
import type { DecisionFile, FailureFamily, Prices } from '../../model.ts';
import { loadDecide } from '../text/decide/load.ts';
import { loadGrid } from '../grid/text/load.ts';
import { loadProblemMessages } from '../../../ui/text/problems/load.ts';
import type { DecideMessages } from '../text/decide/en.ts';
import type { GridMessages } from '../grid/text/en.ts';
import type { ProblemMessages } from '../../../ui/text/problems/en.ts';
import { decisionCsv, decisionData } from '../../reports/decision/data.ts';
import {
  priceSource,
  yearlyCostTable,
  recommendationStepsTable,
} from '../../reports/decision/parts.ts';
import { decisionReport } from '../../reports/decision/report.ts';
import { settingsElements } from '../../reports/decision/settings.ts';
import { decisionProblemText, decisionNoteText } from '../../reports/decision/text.ts';
import { runCountText, decisionLevelName, decisionSubtitle } from '../../reports/decision/text.ts';
import {
  safetyRequirementText,
  recommendationText,
  stepNotes,
} from '../../reports/decision/verdict.ts';
import type { DecisionNote, MeasuredGrid } from '../../reports/decision/text.ts';
import { bullets, el, table } from '../../reports/report.ts';
import {
  serializeDecisionFile,
  encodeDecision,
  roundTripTableNotes,
} from './state/decision-draft.ts';
import { useShell } from '../../../ui/kit/context.ts';
import { usePanelChunk } from '../../../ui/kit/lazy.ts';
import { PrintedReport, renderReportNode } from '../../reports/report-view.tsx';
import { saveFile } from '../../../ui/kit/save-file.ts';
import { linkGlossaryTerms } from '../../../ui/kit/terms.tsx';
import { useBreakpoint } from '../../../ui/kit/use-breakpoint.ts';
import { QuietButton } from '../../../ui/kit/buttons.tsx';
import { LayoutPage } from '../layout-page.tsx';
import { CollapsibleSection, SurvivalResults } from '../survival.tsx';
import { decisionSummary, survivalWordingOf } from '../../reports/decision/summary.ts';
import { DecisionForm } from './answers.tsx';
import { LayoutChangeSection } from './layout-change.tsx';
import { decisionDraft } from './state/draft.ts';
import { LoadSection, useCompletedLoadResults } from './load.tsx';
import { DecisionNumberField } from './number-field.tsx';
import { DecisionGrid, ScrollableRegion } from './results.tsx';
import { loadDecisionFromUrl, useDecisionGrid } from './use-decision-grid.ts';
import './decide.css';

export function DecidePanel() {
  const text = usePanelChunk(loadDecide);
  const strings = usePanelChunk(loadGrid);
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
  const isWide = !useBreakpoint('narrow');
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
  const { results = null, priced = null, advice } = grid.value ?? {};
  // Offer downloads only when the results with costs are the same as the results on screen, so that
  // an export never differs from what is shown.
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
            <div className="survival-folds">
              <CollapsibleSection title={text.steps.title}>
                {advice && <Steps text={text} results={advice} warnings={warnings} />}
              </CollapsibleSection>
              <CollapsibleSection title={text.settings.title}>
                {advice && <Settings text={text} results={advice} />}
              </CollapsibleSection>
              <CollapsibleSection title={text.grid.title}>
                <DecisionGrid
                  text={text}
                  gridText={gridText}
                  plan={plan}
                  isWide={isWide}
                  cells={results?.cells ?? []}
                />
                <CollapsibleSection title={text.load.title}>
                  <LoadSection text={text} decision={plan.decision} />
                </CollapsibleSection>
              </CollapsibleSection>
              <CollapsibleSection title={text.rupees.title} onOpen={askForCosts}>
                {priced && <LayoutChangeSection text={text} results={priced} />}
                <Rupees text={text} results={priced} prices={typed.prices} />
              </CollapsibleSection>
              <CollapsibleSection title={text.take.title} onOpen={askForExports}>
                <ReportDownloads text={text} results={exported} file={file} warnings={warnings} />
              </CollapsibleSection>
            </div>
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
 * Shows the recommendation and the table of failures that it survives. Until the recommendation is
 * ready, it shows the first consistency level's table, row by row as it is measured.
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

interface Part {
  readonly text: DecideMessages;
  readonly results: MeasuredGrid | null;
}

function Steps({
  text,
  results,
  warnings,
}: Part & { readonly results: MeasuredGrid; readonly warnings: readonly DecisionNote[] }) {
  const { layout, reasoning, requirements, details } = recommendationText(text, results, warnings);
  return (
    <>
      <p className="second">{`${runCountText(text, results.runs)}. ${layout}`}</p>
      {linkGlossaryTerms(<p>{`${safetyRequirementText(text, results)} ${reasoning}`}</p>)}
      <ul className="decide-requirements">
        {requirements.map((line) => (
          <li key={line}>{line}</li>
        ))}
      </ul>
      {details.map(([label, detail]) => (
        <p key={label}>
          <b>{label}:</b> {detail}
        </p>
      ))}
      <ScrollableRegion label={text.steps.title}>
        {renderReportNode(recommendationStepsTable(text, results))}
      </ScrollableRegion>
      <p className="second">{stepNotes(text, results)}</p>
    </>
  );
}

function Settings({ text, results }: Part & { readonly results: MeasuredGrid }) {
  return (
    <section className="decide-settings" aria-label={text.settings.title}>
      {renderReportNode(el('div', settingsElements(text, results)))}
      <p>{text.survival.method}</p>
      <h3>{text.report.leftOut}</h3>
      {renderReportNode(bullets(text.report.limits))}
    </section>
  );
}

const unitOfPrice = (name: keyof Prices) =>
  name.endsWith('Percent') ? 'percent' : name === 'handlingMinutes' ? 'min' : 'rupees';

function Rupees({ text, results, prices }: Part & { readonly prices: Prices }) {
  const year = results && yearlyCostTable(text, results);
  return (
    <>
      {year && (
        <ScrollableRegion label={text.rupees.title}>
          {renderReportNode(table(year.head, year.rows))}
        </ScrollableRegion>
      )}
      {year && renderReportNode(bullets(year.notes))}
      <div className="decide-columns">
        {(Object.keys(DEFAULT_PRICES) as (keyof Prices)[]).map((name) => (
          <DecisionNumberField
            key={name}
            label={text.rupees.prices[name]}
            hint={priceSource(text, name, prices[name] === DEFAULT_PRICES[name])}
            unit={unitOfPrice(name)}
            value={prices[name]}
            range={[0, name.endsWith('Percent') ? 100 : LIMITS.money]}
            onChange={(value) => decisionDraft.edit({ prices: { ...prices, [name]: value } })}
          />
        ))}
      </div>
    </>
  );
}

function ReportDownloads({
  text,
  results,
  file,
  warnings,
}: Part & { readonly file: DecisionFile; readonly warnings: readonly DecisionNote[] }) {
  const { take: strings } = text;
  const save = (label: string, name: string, content: (() => string) | null) => (
    <QuietButton disabled={!content} onClick={() => saveFile(name, new Blob([content!()]))}>
      {label}
    </QuietButton>
  );
  return (
    <div className="panel-buttons">
      {save(strings.file, 'decision.json', () => serializeDecisionFile(file))}
      {save(strings.csv, 'decision-results.csv', results && (() => decisionCsv(results)))}
      {save(
        strings.json,
        'decision-results.json',
        results && (() => `${JSON.stringify(decisionData(results, warnings))}\n`),
      )}
    </div>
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
