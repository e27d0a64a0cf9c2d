import { isTunableMode } from '../../app/run/main-service.ts';
import { useActions, useApp, useShell } from '../kit/context.ts';
import { toggleSideBySide } from '../compare/side-by-side.ts';
import { otherModeText } from '../wording/other-mode-text.ts';
import { windowLabelNamingCrash } from '../wording/outcomes.ts';
import { LazyQuorumControls, firstWhatIfTab } from '../mode/mode.tsx';
import { useOtherModeResults } from './use-other-mode.ts';
import type { DashboardViewProps } from './view.ts';

/**
 * Renders the row below the meters. The row says how the other replication mode would have handled
 * the latest fault. In Tunable mode, it shows the steppers for R and W instead. It also has the
 * "What if?" and "Compare" buttons.
 */
export function OtherModeRow({ view }: DashboardViewProps) {
  const { app, system, words } = useShell();
  const { openPanel } = useActions();
  const firstTab = useApp(firstWhatIfTab);
  // A model of a real system has its own row of controls, which already includes the steppers and
  // the "What if?" button.
  const hasSteppers = !system && isTunableMode(view.mode);
  return (
    <div className="other-mode" data-steppers={hasSteppers || undefined}>
      {hasSteppers ? <LazyQuorumControls /> : <Sentence view={view} />}
      <div className="other-mode-tools">
        {!system && (
          <button type="button" onClick={() => openPanel(firstTab)}>
            {words.mode.settings}
          </button>
        )}
        <button type="button" onClick={() => toggleSideBySide(app, system)}>
          {words.bar.beside}
        </button>
      </div>
    </div>
  );
}

function Sentence({ view }: DashboardViewProps) {
  const { words, text, scenario, metrics } = view;
  const other = useOtherModeResults(view);
  const sentence = other && otherModeText(words, text, scenario, other, metrics);
  const { window } = metrics.outcomes;
  const isOver = window.kind === 'fault' && window.until !== null;
  return (
    <p className="other-mode-sentence">
      {sentence && (isOver ? `${windowLabelNamingCrash(words, window)}, ${sentence}` : sentence)}
    </p>
  );
}
