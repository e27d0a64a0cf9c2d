import {
  BUGS,
  locateViolation,
  protocolSettingsOf,
  shrinkFailure,
  trySeed,
} from '../../engine/index.ts';
import type { Bug, Run, SwarmRun } from '../../engine/index.ts';
import type { BugSearchResult, FromTrial, HuntQuestion } from './messages.ts';

/** The search gives up after this many runs, as the randomized tests do. */
const MAX_RUNS = 2000;
/** Maximum runs spent shrinking the failing run; small, because the user is waiting. */
const MAX_SHRINK_RUNS = 60;

export function searchForBug(question: HuntQuestion, post: (message: FromTrial) => void): void {
  const { mistake: bugName, from } = question;
  const bug = BUGS.find(({ name }) => name === bugName);
  if (!bug) throw new Error(`no mistake is called ${bugName}`);
  for (let runs = 1; runs <= MAX_RUNS; runs++) {
    const caught = trySeed(from + runs - 1, bug.profile, bug.promise);
    if (!caught) {
      post({ kind: 'tried', runs });
      continue;
    }
    post({ kind: 'broken', runs });
    const run = shrinkFailure(caught, MAX_SHRINK_RUNS);
    const { seed, promise } = caught;
    const breach = locateViolation({ ...caught, run });
    post({ kind: 'caught', caught: { seed, promise, breach, run: asSetting(run, bug) } });
    return;
  }
  post({ kind: 'none' });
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
