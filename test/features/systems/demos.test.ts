import { describe, expect, it, onTestFinished, vi } from 'vitest';
import {
  BUILT_IN_SYSTEMS,
  endingOf,
  loadText,
  readingsForEndings,
  valuesOf,
} from '../../../src/engine/internal.ts';
import type { SystemRecord, Try } from '../../../src/engine/internal.ts';
import { compareModes } from '../../../src/kit/compare-modes.ts';
import { createScreen } from '../../../src/kit/screen.ts';
import { filled } from '../../../src/kit/system.ts';
import { playDemo } from '../../../src/views/systems/demo-script.ts';
import { openAppHarness } from '../../app/app-harness.ts';
import { simulated } from '../../shell/runs.ts';
import { byTier } from '../../tiers.ts';
import { isScriptOver } from '../../../src/app/player/guided.ts';

/** Expected closing text by demo id, in one file per system. */
const ENDINGS = import.meta.glob<Readonly<Record<string, RegExp>>>('./endings/*.ts', {
  eager: true,
  import: 'endings',
});
const fileOf = ({ scenario }: SystemRecord): string => `./endings/${scenario.name}.ts`;

it('every file of expected demo texts in `endings/` is named after a built-in system', () => {
  expect(BUILT_IN_SYSTEMS.map(fileOf)).toEqual(expect.arrayContaining(Object.keys(ENDINGS)));
});

function play({ scenario }: SystemRecord, one: Try, isHurried = false) {
  const theatre = openAppHarness({ frameMs: 200 });
  const { app } = theatre;
  onTestFinished(app.stop);
  app.actions.skipOpening();
  app.actions.openScenario(scenario.name);
  theatre.until((now) => now.scenario.name === scenario.name && now.seekStatus === null);
  const screen = createScreen();
  const captions = new Set<string>();
  app.store.subscribe(({ guided }) => guided?.caption && captions.add(guided.caption));
  playDemo({ app, screen }, one);
  theatre.until(() => {
    if (isHurried) for (let presses = 0; presses < 3; presses++) app.player.next();
    return isScriptOver(theatre.state());
  }, 300_000);
  return { captions: [...captions], ...theatre.state() };
}

it('a system’s demo performs each action at its scheduled time, even when the user skips ahead', () => {
  const system = BUILT_IN_SYSTEMS.find(({ scenario }) => scenario.name === 'trains')!;
  const one = system.tries!.find(({ id }) => id === 'say-how-old')!;
  const { run } = play(system, one, true);
  const seconds = run.interventions.map(({ at }) => Math.floor((at - one.from) / 1_000_000));
  expect(seconds).toEqual([0, 7, 11]);
});

/** Opens the `edge` system and returns while it is loading, before its first frame is shown. */
function whileLoading() {
  const theatre = openAppHarness({ frameMs: 200, mailsPerFrame: 1 });
  const { app } = theatre;
  onTestFinished(app.stop);
  app.actions.skipOpening();
  app.actions.setMode('ap');
  theatre.until(({ mode, playhead }) => mode === 'ap' && playhead > 1_000_000, 300_000);
  app.actions.openScenario('edge');
  // Stop halfway through loading: the mode has changed to CP, but the old scenario is still shown.
  theatre.until(({ mode }) => mode === 'cp');
  expect(theatre.state().scenario.name).toBe('mumbai');
  return theatre;
}

describe('while a system’s scenario is still loading', () => {
  const edge = BUILT_IN_SYSTEMS.find(({ scenario }) => scenario.name === 'edge')!;

  it('the system still opens if the user moves the playhead', () => {
    const theatre = whileLoading();
    theatre.app.actions.seekAndPause(2_500_000);
    theatre.until(({ summary }) => summary.time === 2_500_000);
    expect(theatre.state().scenario.name).toBe('edge');
  });

  it('a demo waits for the scenario to load, then switches the view to the demo’s service', () => {
    const theatre = whileLoading();
    const one = edge.tries!.find(({ id }) => id === 'page')!;
    playDemo({ app: theatre.app, screen: createScreen() }, one);
    theatre.until(({ summary }) => summary.time >= one.from);
    expect(theatre.state().scenario).toMatchObject({ name: 'edge', shown: one.view });
  });

  it('“Side by side” compares the strategies of the system being loaded, rather than CP and AP', async () => {
    vi.stubGlobal('matchMedia', () => ({ matches: true }));
    onTestFinished(() => void vi.unstubAllGlobals());
    const theatre = whileLoading();
    await compareModes(theatre.app);
    theatre.until(({ comparedRuns }) => comparedRuns.length > 0);
    expect(theatre.state().comparedRuns).toMatchObject([
      { settings: [{ path: 'strategy', value: 'everywhere' }] },
    ]);
  });
});

it('in the Paytm demo with background clients, payments from two cities together overdraw one wallet', () => {
  const system = BUILT_IN_SYSTEMS.find(({ scenario }) => scenario.name === 'paytm')!;
  const one = system.tries!.find(({ id }) => id === 'crowd')!;
  const { summary } = play(system, one, true);
  expect(Object.keys(summary.contributions!).toSorted()).toEqual(['bengaluru', 'delhi']);
  expect(summary.belowZero!['delhi']).toContain(one.view!.key);
});

describe.each(BUILT_IN_SYSTEMS)('the demos of the system $scenario.name', (system) => {
  const expected = ENDINGS[fileOf(system)] ?? {};

  // Sort the demos by length, because `npm test` plays only the shortest.
  const endOf = ({ from, steps }: Try): number => from + steps.at(-1)!.after;
  const tries = (system.tries ?? []).toSorted((a, b) => endOf(a) - endOf(b));
  for (const [tag, cases] of byTier(tries, (_, index) => index === 0))
    it.each(cases)(
      `the demo $id shows each of its captions and then a closing text${tag}`,
      async (one) => {
        const { captions, run, playhead, playing, savedTunableSettings } = play(system, one);
        expect(captions).toEqual(one.steps.flatMap(({ say }) => say ?? []));
        expect({ playing, parked: savedTunableSettings }).toEqual({ playing: false, parked: [] });

        const simulation = simulated(run, playhead);
        const text = await loadText(system.scenario.name, 'en');
        const names = readingsForEndings(system, one, text);
        const readings = Object.fromEntries(names.map((name) => [name, system.readings[name]!]));
        const values = valuesOf(readings, simulation);
        const ending = endingOf(system, one, values)
          .map((key) => filled(text[key]!, system.readings, values))
          .join(' ');
        expect(ending).toMatch(expected[one.id]!);
        // The text shows a dash in place of any metric that has no value, so it must contain no dash.
        expect(ending).not.toContain('—');
      },
    );

  it('`endings/` has an expected closing text for exactly these demos', () => {
    const ids = (system.tries ?? []).map(({ id }) => id);
    expect(Object.keys(expected).toSorted()).toEqual(ids.toSorted());
  });
});
