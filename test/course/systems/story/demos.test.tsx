/**
 * Steps through the built-in systems' demos on the page. Captions come from a demo's plan, and are compared with what
 * the run on screen measures. `-t "system irctc:"` selects a system.
 */
import { act } from '@testing-library/react';
import { describe, expect, it } from 'vitest';
import { OPENING_SEED } from '../../../../src/app/run/first-run.ts';
import { BUILT_IN_SYSTEMS } from '../../../../src/course/content/systems/index.ts';
import { loadSystemText } from '../../../../src/course/content/systems/load-text.ts';
import {
  chapterOf,
  invariantColumnsOf,
  isConditionMet,
  pickReadings,
  readingsInTemplate,
  withResultBreakdowns,
  readingsOfColumns,
} from '../../../../src/engine/internal.ts';
import type {
  DemoMoment,
  SystemRecord,
  SystemText,
  Demo,
} from '../../../../src/engine/internal.ts';
import { en } from '../../../../src/ui/text/page/outcomes/en.ts';
import { readingCellText, fillReadingTemplate } from '../../../../src/ui/text/readings.ts';
import { renderOpened } from '../../../ui/shell/render-app.tsx';
import type { RenderedApp } from '../../../ui/shell/render-app.tsx';
import { clickStep, skipToEnd, startDemo, textAt } from '../story-page.ts';
import { sample, sized } from '../../../tiers.ts';
import { stubTaskWorkers } from '../../../ports/task-workers.ts';

stubTaskWorkers();

const SEEDS = sized([OPENING_SEED], [OPENING_SEED, 1, 2, 3, 4]);

async function measureOnScreen(ui: RenderedApp, system: SystemRecord, wanted: readonly string[]) {
  const readings = withResultBreakdowns(pickReadings(system.readings, wanted));
  const names = Object.keys(readings);
  const request = {
    kind: 'readings',
    readings: names.map((name) => JSON.stringify(readings[name])),
  } as const;
  const measured = () =>
    request.readings.map((json) => ui.state().timelineResults?.readings?.[json]);
  ui.actions.requestTimeline({ ...request, isSubscribed: true });
  await ui.eventually(() => expect(measured()).not.toContain(undefined));
  const values = Object.fromEntries(
    measured().map((value, index) => [names[index]!, value ?? null]),
  );
  ui.actions.requestTimeline({ ...request, isSubscribed: false });
  return values;
}

/** Checks the table and the meters, and returns the moment's sentences as the run on screen would fill them. */
async function checkMoment(
  ui: RenderedApp,
  { system, text, demo }: { system: SystemRecord; text: SystemText; demo: Demo },
  moment: DemoMoment,
): Promise<string> {
  const { columns, dashboard = false } = chapterOf(system, demo.id)!;
  const invariants = invariantColumnsOf(system);
  const template = moment.textKeys.map((key) => text[key]).join(' ');
  const values = await measureOnScreen(ui, system, [
    ...readingsInTemplate(template),
    ...readingsOfColumns([...columns, ...invariants]),
  ]);
  await ui.eventually(() => {
    expect(textAt('.strategy-table [aria-current] td b')).toEqual(
      columns.map(({ reading }) => readingCellText(en, system.readings, reading, moment.values)[0]),
    );
    expect(textAt('.story-live').join().includes('Availability')).toBe(dashboard);
  });
  const isBroken =
    ui.state().summary.breaksInvariant ||
    invariants.some(
      ({ reading, must }) => values[reading] !== null && !isConditionMet(must!, values),
    );
  const green = textAt('[data-meter=consistency] [data-grade=good]');
  expect(isBroken ? green : []).toEqual([]);
  expect(readingsInTemplate(template).filter((name) => values[name] === null)).toEqual([]);
  return fillReadingTemplate(en, template, system.readings, values);
}

for (const system of BUILT_IN_SYSTEMS)
  describe(`system ${system.scenario.name}:`, () => {
    const { scenario, demos = [] } = system;

    for (const demo of sample(demos, (_, index) => index === 0))
      it.each(SEEDS)(`every step of ${demo.id} agrees with the screen (seed %i)`, async (seed) => {
        const context = { system, demo, text: await loadSystemText(scenario.name, 'en') };
        const ui = await renderOpened(scenario.name);
        if (seed !== OPENING_SEED) act(() => ui.actions.openRun({ ...ui.state().run, seed }, 0));
        const { steps, end, missedStep } = await startDemo(ui, demo.id);
        expect({ missedStep, seed: ui.state().run.seed }).toEqual({ missedStep: null, seed });
        for (const [index, step] of steps.entries()) {
          clickStep(ui, index);
          const caption = await checkMoment(ui, context, step);
          expect(textAt('[aria-current=step] .story-caption')).toEqual([caption]);
          // The run's own time, which Inspect shows too.
          const seconds = Number.parseFloat(textAt('.story-step time')[0]!.split('·').at(-1)!);
          expect(Math.abs(seconds - step.at / 1e6)).toBeLessThan(0.051);
        }
        skipToEnd(ui);
        const ending = await checkMoment(ui, context, end);
        expect(textAt('.story-conclusion')[0]).toContain(ending);
      });
  });
