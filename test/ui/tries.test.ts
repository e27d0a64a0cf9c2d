import { describe, expect, it, onTestFinished } from 'vitest';
import { createSimulation } from '../../src/engine/index.ts';
import {
  BUILT_IN_SYSTEMS,
  endingOf,
  loadText,
  readingsForEndings,
  valuesOf,
} from '../../src/engine/internal.ts';
import type { SystemRecord, Try } from '../../src/engine/internal.ts';
import { createScreen } from '../../src/ui/base/screen.ts';
import { filled } from '../../src/ui/base/system.ts';
import { hurry, show } from '../../src/ui/panels/systems/show.ts';
import { openAppHarness } from '../worker/app-harness.ts';

/**
 * The expected closing text of each scripted demo, keyed by "<case study> <demo id>". Unlisted demos only need
 * some closing text.
 */
const ENDINGS: Readonly<Record<string, RegExp>> = {
  'trains wait': /^The minority side was unavailable: [1-9]\d* reads refused/,
  'trains guess': /^The minority side stayed available: .* [1-9]\d* of them stale\.$/,
  'trains say-how-old': /^Of \d+ reads .* [1-9]\d* were answered .* [1-9]\d* were refused/,
  'trains control': /^The control room tried [1-9]\d* writes?; none got through\./,
  'merging alone': /The replicas have diverged: they say from [\d,]+ to [\d,]+\.$/,
  'merging together': /^All three replicas converged on [\d,]+, and no like is lost\.$/,
  'merging later-wins': /^All three replicas converged on .*: [\d,]+ are lost writes\.$/,
  'merging list': /in 3 of 3 cities\. In an OR-Set, an add wins/,
  'merging page': /in 3 of 3 cities\.$/,
  'merging seats': /^Oversold: 90 seats, promised to 270 people; 180 have none\.$/,
  'upi way': /^It took \d+\sms\. Meera has ₹4,700, Divya ₹5,300\.$/,
  'upi pending': /^It ended after 22\.\d\ss.*Meera has ₹4,700, Divya ₹5,300\.$/,
  'upi returned': /not paid, after 22\.\d\ss\. Meera has ₹5,000, Divya ₹5,000\.$/,
  'upi hasty': /^Meera has ₹5,000, Divya ₹5,300\. ₹300 came from nowhere\./,
  'upi two-phase': /^Aborted after 6\.\d\ss.*Divya ₹5,000\.$/,
  'upi-evening evening': /^Were Pending: 1\d\d\. Paid since: [1-9].* No rupee was created or lost/,
  'paytm both': /^Told “Paid”: 2 of 2\. .* -₹100\. They owe it ₹100\.$/,
  'paytm later-wins': /^Told “Paid”: 2 of 2\. .* ₹100\. .* ₹200 was never debited\.$/,
  'paytm shared-out': /^Told “Paid”: 1 of 2\. .* ₹250\. .* costs availability\.$/,
  'paytm majority': /^Told “Paid”: 1 of 2\. .* ₹100\. .* costs availability\.$/,
  'paytm card': /the shop loses ₹300\.$/,
  'paytm neft': /was paid after 12\.0\ss\./,
  'paytm crowd': /The price: ₹[\d,]+ below zero, in [1-9]\d* of 5\d wallets\.$/,
  'whatif no-delay':
    /^A payment takes 0\sms; with 4G, 1\d\d\sms\. Delhi was refused 2\d\d times; with 4G, 2\d\d\.$/,
  'whatif no-delay-ap': /^A payment takes 0\sms, and the checker found \d{3} violations\./,
  'whatif satellites': /never impossible\. Delhi was refused 2\d\d times\.$/,
  'whatif coin': /With tails, Delhi was refused 5\d\d times\.$/,
  'monsoon-2023 night':
    /^These decisions gave Andheri (19|20)\d more answers .* lost \d{2,3} acknowledged writes\.$/,
  'monsoon-2023 hands-off':
    /^Andheri was refused (29|30)\d times\. No acknowledged write is lost\.$/,
  'monsoon-2023 stay':
    /^These decisions gave Andheri 2[56]\d more answers .* lost \d{3} acknowledged writes\.$/,
  'monsoon-2023 forward': /^Andheri got (29|30)\d more answers .* no write is lost\.$/,
  'cassandra-india quorum': /^A quorum is not a lock\. ₹700 was paid from ₹600, ₹[23]00 is left/,
  'cassandra-india serial': /^One paid ₹300; the other found ₹300 and was declined\./,
  'cassandra-india local-serial': /₹700 was paid from ₹600, and ₹[34]00 was never debited\.$/,
  'cassandra-india levels': /of ₹450 paid, the newest balance misses ₹300\.$/,
};

function play({ scenario }: SystemRecord, one: Try, isHurried = false) {
  const theatre = openAppHarness({ frameMs: 200 });
  const { app } = theatre;
  onTestFinished(app.stop);
  app.actions.skipOpening();
  app.actions.openStage(scenario.name);
  theatre.until((now) => now.scenario.name === scenario.name && now.replaying === null);
  const screen = createScreen();
  const captions = new Set<string>();
  screen.subscribe(({ showing }) => showing?.say && captions.add(showing.say));
  show({ app, screen }, one);
  theatre.until(() => {
    if (isHurried) for (let presses = 0; presses < 3; presses++) hurry(app);
    return screen.getState().showing?.over === true;
  }, 300_000);
  return { captions: [...captions], ...theatre.state() };
}

it('a demo performs each action at its scheduled time, even when the user skips ahead', () => {
  const system = BUILT_IN_SYSTEMS.find(({ scenario }) => scenario.name === 'trains')!;
  const one = system.tries!.find(({ id }) => id === 'say-how-old')!;
  const { run } = play(system, one, true);
  const seconds = run.interventions.map(({ at }) => Math.floor((at - one.from) / 1_000_000));
  expect(seconds).toEqual([0, 7, 11]);
});

it('shows, of a crowd’s wallets, one that two cities overdraw together', () => {
  const system = BUILT_IN_SYSTEMS.find(({ scenario }) => scenario.name === 'paytm')!;
  const one = system.tries!.find(({ id }) => id === 'crowd')!;
  const { slice } = play(system, one, true);
  expect(Object.keys(slice.contributions!).toSorted()).toEqual(['bengaluru', 'delhi']);
  expect(slice.belowZero!['delhi']).toContain(one.view!.key);
});

describe.each(BUILT_IN_SYSTEMS)('$scenario.name', (system) => {
  // The browser test of systems plays every demo each day; under `npm test` this plays only the first.
  it.each((system.tries ?? []).slice(0, process.env['PROVE'] ? undefined : 1))(
    'the demo $id shows each of its captions and then a closing text',
    async (one) => {
      const { captions, run, playhead, playing, parked } = play(system, one);
      expect(captions).toEqual(one.steps.flatMap(({ say }) => say ?? []));
      expect({ playing, parked }).toEqual({ playing: false, parked: [] });

      const simulation = createSimulation(run);
      simulation.runUntil(playhead);
      const text = await loadText(system.scenario.name, 'en');
      const names = readingsForEndings(system, one, text);
      const readings = Object.fromEntries(names.map((name) => [name, system.readings[name]!]));
      const values = valuesOf(readings, simulation);
      const ending = endingOf(system, one, values)
        .map((key) => filled(text[key]!, system.readings, values))
        .join(' ');
      expect(ending).toMatch(ENDINGS[`${system.scenario.name} ${one.id}`] ?? /\S/);
      // A dash would mean that a metric quoted in the text has no value.
      expect(ending).not.toContain('—');
    },
  );

  it('has a demo for every entry in the table of expected closing texts', () => {
    const { name } = system.scenario;
    const expected = Object.keys(ENDINGS).filter((key) => key.startsWith(`${name} `));
    expect((system.tries ?? []).map(({ id }) => `${name} ${id}`)).toEqual(
      expect.arrayContaining(expected),
    );
  });
});
