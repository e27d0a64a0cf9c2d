/** Whatever run a link holds, its story is short and true, ends where the link does, and makes a demo of that run. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { scenesOfDemo } from '../../../../src/course/model.ts';
import type { Micros, Run } from '../../../../src/engine/internal.ts';
import { demoOfStory } from '../../../../src/course/record/from-story.ts';
import { hasStory } from '../../../../src/playground/share/has-story.ts';
import { storyOutcomes, countsWholeRun } from '../../../../src/playground/share/story/counted.ts';
import {
  toCaptionedStory,
  storyEventText,
  narrateStep,
} from '../../../../src/playground/share/story/narration.ts';
import { storyTellerOf } from '../../../../src/playground/share/story/teller.ts';
import type { StoryPlayback } from '../../../../src/playground/share/story/teller.ts';
import {
  stepLines,
  loadStoryCatalogues,
} from '../../../../src/playground/share/story/step-text.ts';
import { en } from '../../../../src/ui/text/en.ts';
import { fragmentOf, isShown, openAppHarness } from '../../../app/app-harness.ts';
import { SECOND, pay, resolved, simulated, switchTo } from '../../../engine/runs.ts';
import { sized } from '../../../tiers.ts';
import { plays } from './cases.ts';
import { judgeCaption } from './claims.ts';
import {
  electionClaims,
  eventClaims,
  isOtherModeTrue,
  outcomeClaims,
  startClaims,
} from './story-claims.ts';
import { truthOf } from './truth.ts';

const wording = { ...(await loadStoryCatalogues('en')), words: en };
const SPACING = 5 * SECOND;
const SETTLING = 3 * SECOND;

const withoutTraffic = (run: Run): Run => {
  const settings = run.settings.filter(({ path }) => path !== 'traffic');
  const phones = resolved({ ...run, settings }).clients;
  const payments = phones.slice(0, 2).map(({ id }, at) => pay((8 + at / 2) * SECOND, id, 300));
  return { ...run, settings, interventions: [...run.interventions, ...payments] };
};

const VARIANTS: Record<string, (run: Run) => Run> = {
  'stacked faults': (run) => run,
  'a built map': (run) => ({ ...run, scenario: { ...resolved(run), name: 'mine' }, settings: [] }),
  'a switch of mode': (run) => ({
    ...run,
    mode: 'cp',
    settings: [
      ...run.settings.filter(({ path }) => !path.startsWith('services')),
      { path: 'services.main.switchable', value: true },
    ],
    interventions: [switchTo('ap', 2 * SECOND), ...run.interventions],
  }),
  'no fault': (run) => ({ ...run, interventions: [] }),
  'no traffic': withoutTraffic,
  'the leader’s crash': (run) => {
    const plain = {
      ...run,
      mode: 'cp',
      settings: [{ path: 'traffic', value: 'light' }],
      interventions: [],
    } as const;
    const [host] = truthAt(plain, SPACING - 1).leaders;
    return { ...plain, interventions: [{ kind: 'crash', at: SPACING, host: host! }] };
  },
};

/** What is true of a run at a moment, under the mode that is then in force. */
function truthAt(run: Run, at: Micros) {
  const interventions = run.interventions.filter((intervention) => intervention.at <= at);
  const simulation = simulated({ ...run, interventions }, at);
  const mode =
    interventions.findLast((intervention) => intervention.kind === 'switch')?.mode ?? run.mode;
  Object.defineProperty(simulation, 'run', { value: { ...simulation.run, mode } });
  const changedAt = interventions.findLast(({ kind }) => kind !== 'invoke')?.at ?? 0;
  return truthOf(simulation, changedAt + SETTLING);
}

function* falseSentences({ story, measured }: StoryPlayback) {
  const { end, stretches, others } = story;
  for (const [index, stretch] of stretches.entries()) {
    const { kind, until, event } = stretch;
    const told = narrateStep(wording, story, measured, index)!;
    const said = [told.headline, ...stepLines(told)];
    if (stretch.skipped) {
      const { at } = stretch.skipped;
      const [, time, what] = /^Earlier, at ([\d.]+)\ss: (.*)/.exec(said.pop()!)!;
      const done = end.run.interventions.filter((intervention) => intervention.at === at);
      const before = truthAt(end.run, at);
      if (Number(time) * SECOND !== at) yield `${time} s`;
      if (done.every((one) => one.kind in wording.text.events))
        yield* judgeCaption([what!], before, end.summary, eventClaims(before, done, undefined))
          .untrue;
    }
    const truth = truthAt(end.run, until);
    if (kind === 'start') {
      const skips = [
        'This story skips (\\d) other events?',
        (count: string) => Number(count) === story.skippedCount,
      ] as const;
      yield* judgeCaption(said, truth, end.summary, [skips, ...startClaims(truth, end.run)]).untrue;
    } else if (kind === 'event') {
      const summary = measured[index - 1]!;
      const done = end.run.interventions.filter(({ at }) => at === event?.at);
      const claims = eventClaims(truth, done, event && truthAt(end.run, event.at - 1).leaders[0]);
      // Other actions are named as the timeline names them.
      const isWorded = done.every((one) => one.kind in wording.text.events);
      if (isWorded)
        yield* judgeCaption([storyEventText(wording, end, stretch)], truth, summary, claims).untrue;
      yield* judgeCaption(said, truth, summary, [claims.at(-1)!, ...electionClaims(truth)]).untrue;
    } else if (kind === 'outcome')
      yield* judgeCaption(
        said,
        truth,
        end.summary,
        outcomeClaims(truth, storyOutcomes(end.summary)),
      ).untrue;
    else if (told.headline !== wording.text.tooEarly)
      for (const sentence of told.headline.split(/(?<=\.) /)) {
        const at = others.findIndex(({ mode }) => sentence.toLowerCase().startsWith(mode));
        const counted = storyOutcomes(
          measured.at(at - others.length)!,
          countsWholeRun(end.summary),
        );
        if (!isOtherModeTrue(sentence, truthAt(others[at]!.run, until), counted)) yield sentence;
      }
  }
}

/** Opens the link, and watches its story without skipping. */
function watch(run: Run, playhead: Micros) {
  const harness = openAppHarness({
    fragment: fragmentOf({ run, playhead }),
    frameMs: 100,
    lookMs: 0.25,
  });
  const { app, state, until } = harness;
  until((now) => isShown(now) && now.playhead === playhead);
  expect(hasStory(state())).toBe(true);
  const figures = () => {
    const { traceHash, outcomes, wholeRun } = state().summary;
    return { traceHash, outcomes, wholeRun, link: app.actions.link({}).fragment };
  };
  const linked = figures();
  const teller = storyTellerOf(app);
  teller.play(() => Promise.resolve({}));
  const { stretches } = teller.store.getState()!.story;
  let watchedMs = 0;
  for (const [index, stretch] of stretches.entries()) {
    if (index > 0) app.player.press();
    watchedMs += until((now) => now.guided?.phase === 'done' && isShown(now));
    expect([state().guided!.index, state().playhead]).toEqual([index, stretch.until]);
  }
  expect(figures()).toEqual(linked);
  until(() => teller.store.getState()!.progress > 0.999 || stretches.length === 2);
  harness.frames(5);
  const telling = teller.store.getState()!;
  app.stop();
  return { telling, watchedMs, traceHash: linked.traceHash };
}

const CASES = sized(1, 20);

test.each(Object.entries(VARIANTS))(
  'the story of a run with %s is short and true, and ends as its link and its demo do',
  { timeout: CASES * 20_000 },
  async (name, vary) => {
    const seed = (fc.readConfigureGlobal().seed ?? 1) + name.length;
    for (const drawn of await fc.sample(plays, { numRuns: CASES, seed })) {
      const spaced = drawn.run.interventions.map((intervention, at) => ({
        ...intervention,
        at: (at + 1) * SPACING,
      }));
      const varied = vary({ ...drawn.run, interventions: spaced });
      const run = {
        ...varied,
        interventions: varied.interventions.toSorted((a, b) => a.at - b.at),
      };
      const playhead = (run.interventions.at(-1)?.at ?? 0) + 6 * SECOND;
      const about = JSON.stringify({ ...run, scenario: drawn.run.scenario });
      const { telling, watchedMs, traceHash } = watch(run, playhead);
      const { length } = telling.story.stretches;
      expect(length >= 3 && length <= 6, `${length} steps of ${about}`).toBe(true);
      expect(watchedMs, 'on the test’s own clock').toBeLessThan(15_000);
      expect.soft([...falseSentences(telling)], about).toEqual([]);

      const scenes = scenesOfDemo(demoOfStory(toCaptionedStory(wording, telling, '')));
      const last = scenes.findLast((scene) => scene.run.mode === run.mode)!;
      expect(simulated(last.run, last.until).traceHash(), about).toBe(traceHash);
    }
  },
);
