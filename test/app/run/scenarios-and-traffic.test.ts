import { describe, expect, it } from 'vitest';
import { decodeLink } from '../../../src/formats/link/link.ts';
import { freshPlay } from '../app-harness.ts';
import type { AppHarness } from '../app-harness.ts';
import { chosenSettings } from '../chosen-settings.ts';
import { QUIET_SETTINGS } from '../chosen-settings.ts';

const india = (harness: AppHarness): void => {
  harness.app.actions.openScenario('india');
  harness.until(({ scenario, summary }) => scenario.name === 'india' && summary.leader !== null);
};

describe('opening another scenario', () => {
  it('the newly opened scenario starts playing with its own clients', () => {
    const harness = freshPlay();
    india(harness);
    const { state, app, until } = harness;
    expect(state()).toMatchObject({ playing: true, panel: null, guided: null });
    expect(state().summary.phones.map(({ client }) => client)).toEqual([
      'meera',
      'kabir',
      'divya',
      'lata',
    ]);
    app.actions.openScenario('mumbai');
    until(({ scenario }) => scenario.name === 'mumbai');
    expect(state().run).toMatchObject({
      scenario: 'mumbai',
      settings: QUIET_SETTINGS,
      interventions: [],
    });
  });

  it('on the India map, cutting the Mumbai–Delhi link shows a notice with the detour and its added latency', () => {
    const harness = freshPlay();
    india(harness);
    const { state, app, until } = harness;
    app.actions.cut(['mumbai-delhi']);
    until(({ summary }) => summary.cutPositions['mumbai-delhi'] !== undefined);
    expect(state().notice).toMatchObject({
      key: 'reroutedOneMore',
      // The detour takes two links of 25 and 22.5 ms instead of one of 20.
      parameters: { via: 'bengaluru', extra: 27_500, joins: 'delhi' },
    });
    expect(state().summary.groups).toHaveLength(1);
    // Waits for routes to converge; until then messages are still sent into the cut link.
    const cutAt = state().summary.cutSince ?? 0;
    until(({ playhead }) => playhead > cutAt + 500_000);
    app.actions.pay('kabir', 100);
    until(({ summary }) => summary.phones[1]?.lastOperation?.outcome === 'ok');
  });
});

describe('adding background traffic', () => {
  it('replays the user’s existing interventions with the added traffic', () => {
    const { app, state, until } = freshPlay();
    app.actions.pay('asha', 400);
    until(({ summary }) => summary.phones[0]?.lastOperation?.outcome === 'ok');
    const paid = state().summary.operations.find(({ byHand }) => byHand)!;
    app.actions.setScenarioField('crowd.size', 12);
    until(({ scenario }) => scenario.crowd?.size === 12);
    until(({ summary }) => summary.operations.some(({ byHand }) => byHand));
    expect(state().run.interventions).toHaveLength(1);
    expect(state().summary.operations.find(({ byHand }) => byHand)).toMatchObject({
      client: paid.client,
      invokedAt: paid.invokedAt,
    });
    until(({ summary }) => summary.operations.length > 30);
    // Background clients never use the interactive clients' wallet.
    const { summary: slice, scenario } = state();
    const key = scenario.clients[0]?.key;
    expect(slice.operations.filter(({ op }) => op.key === key).every(({ byHand }) => byHand)).toBe(
      true,
    );
    const opened = decodeLink(app.actions.link({}).fragment);
    expect(opened.ok && chosenSettings(opened.value.run)).toEqual([
      { path: 'crowd.size', value: 12 },
    ]);
    app.actions.setScenarioField('crowd.size', 0);
    until((now) => now.scenario.clients.length === 2);
  });

  it('replica queues stay bounded when the traffic overloads the service', () => {
    const { app, state, until } = freshPlay();
    app.actions.setScenarioField('crowd.size', 200);
    app.actions.setScenarioField('services.main.serviceMicros', 1000);
    until(({ summary }) => summary.operations.some(({ why }) => why === 'overload'));
    const { summary: slice } = state();
    expect(Math.max(...slice.meters.queueLengths)).toBeLessThanOrEqual(33);
  });
});
