/**
 * The side column of free play, in which the user experiments with a system after a demo. The
 * column shows the system's meters and a table. The table compares how every strategy handles the
 * user's own faults and requests.
 */
import { useMemo } from 'react';
import { choiceControlForView } from '../../../app/run/choices.ts';
import type { ChoiceControl } from '../../../app/run/choices.ts';
import { resolveScenario, pickReadings, readingsOfColumns } from '../../../engine/internal.ts';
import type { Run } from '../../../engine/internal.ts';
import { useApp, useShell } from '../../../ui/kit/context.ts';
import { useControlShortcuts } from '../../../ui/choices/controls.ts';
import { Caption } from '../../../ui/caption/caption.tsx';
import { SystemSliders } from '../../../ui/mode/dials.tsx';
import { ModeDetails } from '../../../ui/mode/mode.tsx';
import { Phones } from '../../../ui/phones/phones.tsx';
import { useBreakpoint } from '../../../ui/kit/use-breakpoint.ts';
import { StoryMeters } from '../../../ui/story/story-meters.tsx';
import { useSystemColumns, useColumnsShownAsMeters } from '../../../ui/systems/columns.tsx';
import { SystemMeters } from '../../../ui/systems/system-meters.tsx';
import { DecisionsLink } from '../decisions/decisions-link.tsx';
import { FreePlayActions } from './free-actions.tsx';
import { VariantSelect } from './variant-select.tsx';
import { StrategyTable } from './strategy-table.tsx';
import type { StrategyRow } from './strategy-table.tsx';
import { useReadingsAtPlayhead } from './use-live-rows.ts';
import { useStrategies } from './use-strategies.ts';
import type { StoryProps } from './use-story.ts';

export function FreePlayColumn({ text }: StoryProps) {
  const { record } = useShell().system!;
  const scenario = useApp((state) => state.scenario);
  const choices = useMemo(() => choiceControlForView(record, scenario), [record, scenario]);
  const metered = useColumnsShownAsMeters();
  const isCompact = useBreakpoint('compact');
  useControlShortcuts(choices);
  return (
    <>
      <Caption namesOnlyFaults />
      {metered.length > 0 && <SystemMeters columns={metered} />}
      <LiveTable text={text} choices={choices} />
      <FreePlayActions text={text} />
      <div className="mode">
        <SystemSliders record={record} maxSliders={isCompact ? 0 : 2}>
          <VariantSelect text={text} />
          <DecisionsLink />
        </SystemSliders>
        {choices.options.some(({ mode }) => mode) && <ModeDetails />}
      </div>
      <Phones />
      {metered.length === 0 && <StoryMeters hasDashboard={!isCompact} />}
    </>
  );
}

/** Scrolls a long table so that the row of the run on screen is visible. */
function revealCurrentRow(list: HTMLElement | null): void {
  const row = list?.querySelector<HTMLElement>('tr[aria-current]');
  if (list && row) list.scrollTop = row.offsetTop + row.offsetHeight - list.clientHeight;
}

const validity = new WeakMap<Run, boolean>();

/**
 * Returns whether a run is valid. It may not be, because the user's faults can name a machine that
 * another strategy does not have. The check is slow, so its result is cached.
 */
function isValid(run: Run): boolean {
  if (!validity.has(run)) validity.set(run, resolveScenario(run).ok);
  return validity.get(run)!;
}

function LiveTable({ text, choices }: StoryProps & { readonly choices: ChoiceControl }) {
  const { record } = useShell().system!;
  const columns = useSystemColumns();
  const strategies = useStrategies(text, choices);
  const others = strategies.filter(({ isCurrent }) => !isCurrent);
  const valid = others.filter(({ run }) => isValid(run));
  const measured = useReadingsAtPlayhead(
    valid.map(({ run }) => run),
    pickReadings(record.readings, readingsOfColumns(columns)),
  );
  if (strategies.length === 0) return null;
  const rows = strategies.map((strategy): StrategyRow => {
    const index = valid.indexOf(strategy);
    const hasFailed = index < 0 || measured === 'failed';
    return {
      ...strategy,
      result: hasFailed ? text.notMeasured : (measured?.[index] ?? text.measuring),
    };
  });
  const isListed = others.length < strategies.length;
  const own = isListed ? [] : [{ id: '', name: text.thisRun, isCurrent: true, result: '' }];
  return (
    <div ref={revealCurrentRow} className="story-choices">
      <StrategyTable text={text} columns={columns} rows={[...own, ...rows]} foldsOnChoice />
    </div>
  );
}
