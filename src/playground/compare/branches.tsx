import type { Run } from '../../engine/internal.ts';
import { divergenceTime } from '../../app/run/branch-tree.ts';
import type { State } from '../../app/state/state.ts';
import type { DifferingAspects, CompareMessages } from '../../ui/live/compare/text/en.ts';
import { useLazy } from '../../ui/kit/lazy.ts';
import {
  loadTimelineCatalogues,
  useTimelineTextFromCatalogues,
} from '../../ui/live/time-line/time-kit.ts';
import type { TimelineCatalogues } from '../../ui/live/time-line/time-kit.ts';
import { branchDisplayName } from '../timeline/branch-names.ts';

/**
 * Returns which aspects differ between the compared runs: `systems` (the mode or its settings),
 * `interventions` and `seeds`.
 */
export function differingAspectsOf(runs: readonly Run[]): DifferingAspects {
  const differsIn = (part: (run: Run) => unknown): boolean =>
    new Set(runs.map((run) => JSON.stringify(part(run)))).size > 1;
  return {
    systems: differsIn(({ mode, settings }) => [mode, settings]),
    interventions: differsIn(({ interventions }) => interventions),
    seeds: differsIn(({ seed }) => seed),
  };
}

interface BranchNameProps {
  readonly text: CompareMessages;
  readonly run: Run;
  readonly onScreen: Run;
  readonly branches: State['branches'];
}

/**
 * Shows the name of a compared run's branch, which is an alternative sequence of interventions. If
 * the user has not named the branch, describes how it differs from the main run.
 */
export function BranchName(props: BranchNameProps) {
  const { text, run, onScreen, branches } = props;
  const catalogues = useLazy(loadTimelineCatalogues);
  const given = branches.findLast(
    (branch) => branch.name !== null && divergenceTime(branch.run, run) === Infinity,
  )?.name;
  if (given) return given;
  if (run === onScreen) return text.ownInterventions;
  return catalogues ? (
    <NameByInterventions catalogues={catalogues} run={run} onScreen={onScreen} />
  ) : (
    text.otherInterventions
  );
}

function NameByInterventions(
  props: Pick<BranchNameProps, 'run' | 'onScreen'> & { readonly catalogues: TimelineCatalogues },
) {
  const { run, onScreen, catalogues } = props;
  const context = useTimelineTextFromCatalogues(catalogues);
  const { interventions } = run;
  // Describe only the branch's interventions. The run's mode or preset is already shown next to
  // this name.
  return branchDisplayName(context, onScreen, {
    name: null,
    run: { ...onScreen, interventions },
    playedUntil: Infinity,
  });
}
