/**
 * The collapsible sections below the recommended consistency level: the reasoning, the settings,
 * the table of results, the costs and the downloads.
 */
import { LIMITS } from '../../../engine/internal.ts';
import { DEFAULT_PRICES } from '../../model.ts';
import type { DecisionFile, Prices } from '../../model.ts';
import type { DecideMessages } from '../text/decide/en.ts';
import type { GridMessages } from '../grid/text/en.ts';
import { decisionCsv, decisionJson } from '../../reports/decision/data.ts';
import {
  priceSourceLabel,
  yearlyCostTable,
  recommendationStepsTable,
} from '../../reports/decision/parts.ts';
import { settingsElements } from '../../reports/decision/settings.ts';
import { runCountText } from '../../reports/decision/text.ts';
import {
  safetyRequirementText,
  recommendationText,
  recommendationStepNotes,
} from '../../reports/decision/verdict.ts';
import type { DecisionNote, MeasuredGrid } from '../../reports/decision/text.ts';
import { bullets, el, table } from '../../reports/report.ts';
import { serializeDecisionFile } from './state/decision-draft.ts';
import { renderReportNode } from '../../reports/report-view.tsx';
import { saveFile } from '../../../ui/kit/save-file.ts';
import { linkGlossaryTerms } from '../../../ui/kit/terms.tsx';
import { useBreakpoint } from '../../../ui/kit/use-breakpoint.ts';
import { QuietButton } from '../../../ui/kit/buttons.tsx';
import { CollapsibleSection } from '../survival.tsx';
import { LayoutChangeSection } from './layout-change.tsx';
import { decisionDraft } from './state/draft.ts';
import { LoadSection } from './load.tsx';
import { DecisionNumberField } from './number-field.tsx';
import { DecisionGrid, ScrollableRegion } from './results.tsx';
import type { useDecisionGrid } from './use-decision-grid.ts';

/** The collapsible sections below the recommendation. Render them only if `grid` has a plan. */
export function DetailSections(props: {
  readonly text: DecideMessages;
  readonly gridText: GridMessages;
  readonly grid: ReturnType<typeof useDecisionGrid>;
  readonly warnings: readonly DecisionNote[];
  readonly prices: Prices;
  readonly exported: MeasuredGrid | null;
  readonly onOpenCosts: (isOpen: boolean) => void;
  readonly onOpenExports: (isOpen: boolean) => void;
}) {
  const { text, gridText, grid, warnings, prices, exported } = props;
  const isWide = !useBreakpoint('narrow');
  const plan = grid.plan!;
  const { results = null, priced = null, advice } = grid.value ?? {};
  return (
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
      <CollapsibleSection title={text.rupees.title} onOpen={props.onOpenCosts}>
        {priced && <LayoutChangeSection text={text} results={priced} />}
        <Rupees text={text} results={priced} prices={prices} />
      </CollapsibleSection>
      <CollapsibleSection title={text.take.title} onOpen={props.onOpenExports}>
        <ReportDownloads text={text} results={exported} file={grid.file} warnings={warnings} />
      </CollapsibleSection>
    </div>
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
      <p className="second">{recommendationStepNotes(text, results)}</p>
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
            hint={priceSourceLabel(text, name, prices[name] === DEFAULT_PRICES[name])}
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
        results && (() => `${JSON.stringify(decisionJson(results, warnings))}\n`),
      )}
    </div>
  );
}
