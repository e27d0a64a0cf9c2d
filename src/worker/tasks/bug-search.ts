import {
  BUGS,
  locateViolation,
  protocolSettingsOf,
  shrinkFailure,
  trySeed,
} from '../../engine/index.ts';
import type { Bug, Run, SwarmRun, SwarmViolation } from '../../engine/index.ts';

/** The search gives up after this many runs, as the randomized tests do. */
const MAX_RUNS = 2000;
/** Maximum runs spent shrinking the failing run; small, because the user is waiting. */
const MAX_SHRINK_RUNS = 60;

export interface BugSearchResult {
  readonly seed: number;
  readonly violatedProperty: string;
  /** The failing run. One of its settings injects the bug, so it can also be replayed without the bug. */
  readonly run: Run;
  readonly violation: SwarmViolation;
}

interface BugSearchInput {
  readonly bugName: Bug['name'];
  readonly firstSeed: number;
}

type BugSearchProgress =
  | { readonly kind: 'searching' | 'shrinking'; readonly runCount: number }
  | { readonly kind: 'found'; readonly result: BugSearchResult };

/** Tries random runs until the bug violates its property. Ends without `found` if none does. */
export function* searchForBug({
  bugName,
  firstSeed,
}: BugSearchInput): Generator<BugSearchProgress> {
  const bug = BUGS.find(({ name }) => name === bugName);
  if (!bug) throw new Error(`no bug is called ${bugName}`);
  for (let runCount = 1; runCount <= MAX_RUNS; runCount++) {
    const caught = trySeed(firstSeed + runCount - 1, bug.profile, bug.promise);
    if (!caught) {
      yield { kind: 'searching', runCount };
      continue;
    }
    yield { kind: 'shrinking', runCount };
    const run = shrinkFailure(caught, MAX_SHRINK_RUNS);
    const { seed, promise: violatedProperty } = caught;
    const violation = locateViolation({ ...caught, run });
    yield {
      kind: 'found',
      result: { seed, violatedProperty, violation, run: asSetting(run, bug) },
    };
    return;
  }
}

/** Moves the injected bug from the scenario into the run's `settings`, so that the user can switch it off. */
function asSetting(run: SwarmRun, { protocol, name }: Bug): BugSearchResult['run'] {
  const scenario = structuredClone(run.scenario);
  const settings: Run['settings'] = Object.entries(scenario.services).map(([id, service]) => {
    delete (protocolSettingsOf(service, protocol) as { bug?: string }).bug;
    return { path: `services.${id}.${protocol}.bug`, value: name };
  });
  return { ...run, scenario, settings };
}
