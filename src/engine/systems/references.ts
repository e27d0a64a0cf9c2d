/** Checks that everything a system refers to exists, and that every run it can request has a valid scenario. */
import { fieldConflictFailure, unknownReferenceFailure } from '../validation/checks.ts';
import type { ValidationFailure } from '../validation/checks.ts';
import { validationFailure } from '../validation/problem.ts';
import type { Parsed, Problem } from '../validation/problem.ts';
import { mechanismProblems } from '../mechanism/schema.ts';
import { SWITCHABLE_MODES } from '../protocol/modes.ts';
import { measurementsIn } from '../reading/definitions.ts';
import { checkFilterNames, validIdsByFilterField } from '../reading/schema.ts';
import { assignAtPath } from '../scenario/assign.ts';
import { checkRunReferences } from '../scenario/references/check.ts';
import { parseScenarioIgnoringStrategies, scenarioProblems } from '../scenario/schema.ts';
import { STRATEGY_SETTING_PATH } from '../scenario/strategy-path.ts';
import type { ScenarioFocus, Run, Scenario, Setting } from '../scenario/types.ts';
import { DEFAULT_CHOICE } from './controls.ts';
import type { SystemControls } from './controls.ts';
import { checkExercise } from './exercise-references.ts';
import { builtInSystems } from '../run/built-in.ts';
import { knownIdsByKind } from './known-ids.ts';
import {
  checkIdIsKnown,
  failureAtPath,
  withPathPrefix,
  idsOf,
  formatChoices,
  checkUniqueIds,
} from './reference-checks.ts';
import type { CheckResults } from './reference-checks.ts';
import { runOfSystem } from './runs.ts';
import { MAX_SETUPS, TooManySetupsError } from './setup-resolver.ts';
import type { SetupResolver } from './setup-resolver.ts';
import type { DemoAction, EndingSentence, Demo } from './story.ts';
import type { SystemSetup, SystemRecord, SystemVariant } from './system.ts';
import { readingsInTemplate } from './text.ts';
import { checkTrackSettings } from './track-references.ts';
import {
  checkColumns,
  checkCondition,
  checkPolledCondition,
  checkReading,
  checkReadings,
} from './reading-references.ts';

const builtInNames = (): string[] => builtInSystems().map(({ scenario }) => scenario.name);

class ReferenceChecker {
  private readonly system: SystemRecord;
  private readonly resolver: SetupResolver;
  /** The system's base scenario, followed by one scenario for each valid strategy and variant. */
  readonly scenarios: Scenario[] = [];
  /** The names of the variants that failed validation. */
  private readonly unsound = new Set<string | undefined>();

  constructor(system: SystemRecord, resolver: SetupResolver) {
    this.resolver = resolver;
    this.system = system;
  }

  failures(): ValidationFailure[] {
    try {
      return [...this.checkAll()].filter((failure) => !!failure);
    } catch (error) {
      if (!(error instanceof TooManySetupsError)) throw error;
      return [validationFailure('too-large', '', { limit: MAX_SETUPS, of: 'setups' })];
    }
  }

  private *checkAll(): CheckResults {
    const { scenario, variants, preview, endings, exercise, text = {} } = this.system;
    const plain = this.resolve({});
    if (!plain.ok) return yield withPathPrefix('scenario', plain);
    this.scenarios.push(plain.value);
    for (const strategy of Object.keys(scenario.strategies ?? {})) {
      const resolved = this.resolve({ strategy });
      if (resolved.ok) this.scenarios.push(resolved.value);
    }
    for (const [name, variant] of Object.entries(variants)) {
      const problem = this.checkVariant(name, variant);
      if (problem) this.unsound.add(name);
      yield problem;
    }
    yield* this.checkControls(this.system);
    yield* this.checkDemos();
    yield* this.checkEndings(endings, 'endings');
    yield* this.checkPrediction();
    yield* this.checkFurther();
    yield exercise && checkCondition(this.system, exercise.goal, 'exercise.goal');
    if (this.unsound.size === 0)
      yield* checkExercise(this.system, this.resolver, this.playableVariants);
    yield checkIdIsKnown('system', this.system.nextSystem, builtInNames(), 'nextSystem');
    yield* checkReadings(this.system, this.scenarios);
    yield* this.checkGrid();
    yield* this.checkMap(this.system, '');
    yield* mechanismProblems(this.system, validIdsByFilterField(this.scenarios), exercise);
    if (this.system.track) yield* checkTrackSettings(this.system.track, plain.value);
    if (preview) yield this.checkSetup(preview, 'preview');
    yield* this.checkClaims();
    for (const [language, sentences] of Object.entries(text)) {
      for (const [key, template] of Object.entries(sentences)) {
        for (const name of readingsInTemplate(template))
          yield checkReading(this.system, name, `text.${language}.${key}`);
      }
    }
  }

  private resolve({ variant, strategy }: SystemSetup): Parsed<Scenario> {
    const settings = strategy ? [{ path: STRATEGY_SETTING_PATH, value: strategy }] : [];
    return this.resolver.resolve(this.system, { settings }, variant);
  }

  private get strategies(): string[] {
    return Object.keys(this.system.scenario.strategies ?? {});
  }

  /**
   * Checks that the variant and strategy in `setup` exist and give a valid scenario. If the variant
   * is already known to be invalid, its error is not reported again.
   */
  private checkSetup(setup: SystemSetup, path: string) {
    const { variant, strategy } = setup;
    const problem =
      checkIdIsKnown('variant', variant, Object.keys(this.system.variants), `${path}.variant`) ||
      checkIdIsKnown('strategy', strategy, this.strategies, `${path}.strategy`);
    if (problem || this.unsound.has(variant)) return problem;
    const run = this.resolve(setup);
    return !run.ok && withPathPrefix(path, run);
  }

  private checkView({ service, key }: ScenarioFocus, path: string) {
    const { services } = this.scenarios[0]!;
    return (
      checkIdIsKnown('service', service, Object.keys(services), `${path}.service`) ||
      checkIdIsKnown('key', key, Object.keys(services[service]!.initial), `${path}.key`)
    );
  }

  private checkTextKey(key: string | undefined, path: string) {
    const keys = Object.values(this.system.text ?? {}).flatMap((text) => Object.keys(text));
    if (key === undefined || keys.includes(key)) return null;
    const alike = keys.filter((candidate) => candidate.split('.')[0] === key.split('.')[0]);
    return checkIdIsKnown(
      'text',
      key,
      [...new Set(alike.length > 0 ? alike : keys)],
      `${path}.caption`,
    );
  }

  private *checkControls(controls: SystemControls, path = ''): CheckResults {
    const { choices = [], scoreboard = [], views = [], sliders = [] } = controls;
    const offered = [...this.strategies, ...SWITCHABLE_MODES, DEFAULT_CHOICE];
    yield* checkUniqueIds(choices, (i) => `${path}choices.${i}`);
    for (const [i, choice] of choices.entries())
      yield checkIdIsKnown('strategy', choice, offered, `${path}choices.${i}`);
    yield* checkColumns(this.system, scoreboard, `${path}scoreboard`);
    for (const [i, view] of views.entries()) {
      yield this.checkView(view, `views.${i}`);
      yield* this.checkControls(view, `views.${i}.`);
    }
    yield* checkUniqueIds(idsOf(sliders), (i) => `${path}sliders.${i}.id`);
    for (const [i, { steps }] of sliders.entries()) {
      yield* checkUniqueIds(idsOf(steps), (j) => `${path}sliders.${i}.steps.${j}.id`);
      for (const [j, { settings }] of steps.entries()) {
        const run = this.resolver.resolve(this.system, { settings: [...settings] });
        yield failureAtPath(`${path}sliders.${i}.steps.${j}.settings`, run);
      }
    }
  }

  private *checkEndings(
    endings: readonly EndingSentence[] | undefined,
    path: string,
  ): CheckResults {
    for (const [i, ending] of (endings ?? []).entries()) {
      for (const [j, condition] of (ending.if ?? []).entries())
        yield checkCondition(this.system, condition, `${path}.${i}.if.${j}`);
      yield this.checkTextKey(ending.caption, `${path}.${i}`);
    }
  }

  private *checkFurther(): CheckResults {
    const { further, chapters = [], demos = [] } = this.system;
    for (const [i, id] of (further?.chapters ?? []).entries())
      yield checkIdIsKnown('chapter', id, idsOf(chapters), `further.chapters.${i}`);
    for (const [i, id] of (further?.demos ?? []).entries())
      yield checkIdIsKnown('demo', id, idsOf(demos), `further.demos.${i}`);
  }

  private *checkPrediction(): CheckResults {
    const { prediction, predictions = [], demos = [] } = this.system;
    yield* checkUniqueIds(
      predictions.map(({ demo }) => demo),
      (i) => `predictions.${i}.demo`,
    );
    for (const [i, { demo, options }] of predictions.entries()) {
      yield checkIdIsKnown('demo', demo, idsOf(demos), `predictions.${i}.demo`);
      yield* this.checkEndings(options, `predictions.${i}.options`);
    }
    if (!prediction) return;
    yield demos.length === 0
      ? fieldConflictFailure('prediction', 'together', 'demos')
      : checkIdIsKnown('demo', prediction.demo, idsOf(demos), 'prediction.demo');
    yield* this.checkEndings(prediction.options, 'prediction.options');
  }

  private *checkDemos(): CheckResults {
    const { demos = [], chapters = [] } = this.system;
    yield* checkUniqueIds(idsOf(chapters), (i) => `chapters.${i}.id`);
    for (const [i, { columns }] of chapters.entries())
      yield* checkColumns(this.system, columns, `chapters.${i}.columns`);
    yield* checkUniqueIds(idsOf(demos), (i) => `demos.${i}.id`);
    for (const [i, demo] of demos.entries()) {
      const { view, host, chapter, variant, endings } = demo;
      yield view && this.checkView(view, `demos.${i}.view`);
      yield checkIdIsKnown('host', host, idsOf(this.scenarios[0]!.hosts), `demos.${i}.host`);
      yield* this.checkMap(demo, `demos.${i}.`);
      yield checkIdIsKnown('chapter', chapter, idsOf(chapters), `demos.${i}.chapter`);
      const problem =
        checkIdIsKnown('variant', variant, this.playableVariants, `demos.${i}.variant`) ||
        this.checkSetup(demo, `demos.${i}`);
      yield problem;
      if (!problem && !this.unsound.has(variant)) yield* this.checkSteps(demo, `demos.${i}.steps`);
      yield* this.checkEndings(endings, `demos.${i}.endings`);
    }
  }

  private *checkSteps(demo: Demo, path: string): CheckResults {
    const { steps, variant } = demo;
    const scenario = this.resolve(demo);
    if (!scenario.ok) return;
    const state = { run: runOfSystem(this.system, demo, 1), scenario: scenario.value, variant };
    for (const [i, { after = Infinity, when = [], action, caption }] of steps.entries()) {
      const step = `${path}.${i}`;
      if (after < (steps[i - 1]?.after ?? 0))
        yield fieldConflictFailure(`${step}.after`, 'below', `${path}.${i - 1}.after`);
      for (const [j, condition] of when.entries())
        yield checkCondition(this.system, condition, `${step}.when.${j}`);
      yield action && this.checkAction(action, state, `${step}.action`);
      yield this.checkTextKey(caption, step);
    }
  }

  /**
   * The variants that the web app can play. A variant with `crashLeader` crashes the leader once a
   * measured value meets a condition. Only the tool that checks a system's claims (expected
   * results) supports that, so such variants are left out.
   */
  private get playableVariants(): string[] {
    return Object.entries(this.system.variants).flatMap(([id, { crashLeader }]) =>
      crashLeader ? [] : id,
    );
  }

  /** Validates one action of a demo. If it changes the mode or settings, `state` is updated. */
  private checkAction(
    action: DemoAction,
    state: { run: Run; scenario: Scenario; variant: string | undefined },
    path: string,
  ) {
    const change = (more: Partial<Run>, field: string) => {
      const run = { ...state.run, ...more };
      const scenario = this.resolver.resolve(this.system, run, state.variant);
      if (scenario.ok) Object.assign(state, { run, scenario: scenario.value });
      return failureAtPath(`${path}.${field}`, scenario);
    };
    const set = (settings: readonly Setting[], field: string) =>
      change({ settings: [...state.run.settings, ...settings] }, field);
    if (action.kind === 'repair' || action.kind === 'speed') return null;
    if (action.kind === 'compare')
      return checkIdIsKnown('strategy', action.strategy, this.strategies, `${path}.strategy`);
    if (action.kind === 'mode') return change({ mode: action.mode }, 'mode');
    if (action.kind === 'strategy') return set([{ path: 'strategy', value: action.name }], 'name');
    if (action.kind === 'settings') return set(action.settings, 'settings');
    const interventions = [{ ...action, at: 1 }];
    const found = checkRunReferences({ ...state.run, interventions }, state.scenario);
    return found && failureAtPath(found.problem.path.replace('interventions.0', path), found);
  }

  private checkVariant(name: string, { only = {}, settings = [], crashLeader }: SystemVariant) {
    const path = `variants.${name}`;
    const draft = JSON.parse(JSON.stringify(this.system.scenario)) as Scenario;
    for (const [index, setting] of settings.entries()) {
      const found = assignAtPath(draft, setting.path, setting.value as Setting['value']);
      if (found) return failureAtPath(`${path}.settings.${index}.path`, found);
    }
    const changed = parseScenarioIgnoringStrategies(draft);
    if (!changed.ok) return withPathPrefix(`${path}.settings`, changed);
    const problem =
      checkFilterNames(only, validIdsByFilterField([this.system.scenario]), `${path}.only`) ||
      (crashLeader &&
        checkPolledCondition(this.system, crashLeader.when, `${path}.crashLeader.when`));
    if (problem) return problem;
    const run = this.resolve({ variant: name });
    if (!run.ok) return withPathPrefix(path, run);
    if (crashLeader && !Object.hasOwn(run.value.services, crashLeader.service))
      return unknownReferenceFailure('service', crashLeader.service, `${path}.crashLeader.service`);
    this.scenarios.push(run.value);
    return null;
  }

  private *checkMap({ boards = [], omit = [] }: Pick<Demo, 'boards' | 'omit'>, prefix: string) {
    const { hosts, sites, fibres } = this.scenarios[0]!;
    for (const [i, id] of boards.entries())
      yield checkIdIsKnown(
        'host',
        id,
        [...new Set(idsOf([...hosts, ...sites]))],
        `${prefix}boards.${i}`,
      );
    for (const [i, id] of omit.entries())
      yield checkIdIsKnown('site', id, idsOf([...sites, ...fibres]), `${prefix}omit.${i}`);
  }

  private *checkGrid(): CheckResults {
    const { grid } = this.system;
    if (!grid) return;
    const columns = this.playableVariants;
    const wrong = [
      ...grid.rows.map((id, i) =>
        checkIdIsKnown('strategy', id, this.strategies, `grid.rows.${i}`),
      ),
      ...grid.columns.map((id, i) => checkIdIsKnown('variant', id, columns, `grid.columns.${i}`)),
      ...grid.cell.map((id, i) => checkReading(this.system, id, `grid.cell.${i}`)),
    ];
    yield* wrong;
    if (wrong.some(Boolean)) return;
    for (const strategy of grid.rows)
      for (const variant of grid.columns) {
        yield this.checkSetup({ strategy, variant }, 'grid');
        if (grid.at === undefined || this.unsound.has(variant)) continue;
        const run = this.resolve({ strategy, variant });
        if (run.ok && grid.at > run.value.duration)
          yield fieldConflictFailure('grid.at', 'above', 'scenario.duration');
      }
  }

  private *checkClaims(): CheckResults {
    const { claims, readings } = this.system;
    yield* checkUniqueIds(idsOf(claims), (i) => `claims.${i}.id`);
    for (const [index, claim] of claims.entries()) {
      const path = `claims.${index}`;
      const reversed = (['range', 'mean'] as const).find(
        (f) => claim[f] && claim[f][0] > claim[f][1],
      );
      const problem =
        checkReading(this.system, claim.reading, `${path}.reading`) ||
        this.checkSetup(claim, path) ||
        (typeof claim.at === 'object' &&
          checkPolledCondition(this.system, claim.at, `${path}.at`)) ||
        (reversed &&
          fieldConflictFailure(`${path}.${reversed}.0`, 'above', `${path}.${reversed}.1`));
      yield problem;
      if (problem || this.unsound.has(claim.variant)) continue;
      const others = measurementsIn(readings[claim.reading]!)
        .filter(({ strategy }) => strategy === undefined || this.strategies.includes(strategy))
        .map((other) => ({ ...claim, ...other }));
      for (const setup of [claim, ...others]) {
        const run = this.resolve(setup);
        if (!run.ok) yield withPathPrefix(path, run);
        else if (typeof claim.at === 'number' && claim.at > run.value.duration)
          yield fieldConflictFailure(`${path}.at`, 'above', 'scenario.duration');
      }
    }
  }
}

/**
 * Finds the problems that the schema cannot, such as references to things that do not exist. If the system's scenario
 * is invalid, returns only that scenario's problems.
 */
export function systemReferenceProblems(
  system: SystemRecord,
  resolver: SetupResolver,
): readonly Problem[] {
  const checker = new ReferenceChecker(system, resolver);
  const own = scenarioProblems(system.scenario);
  const found =
    own.length > 0
      ? own.map((problem) => withPathPrefix('scenario', { ok: false, problem }))
      : checker.failures();
  if (found.length === 0) return [];
  const ids = knownIdsByKind([system.scenario, ...checker.scenarios]);
  const withChoices = found.map(({ problem }) => {
    const { kind, parameters } = problem;
    const known = kind === 'unknown-reference' && ids.get(String(parameters['what']));
    return known
      ? { ...problem, parameters: { choices: formatChoices(known), ...parameters } }
      : problem;
  });
  return [...new Map(withChoices.map((problem) => [problem.path, problem])).values()];
}
