import { expect, test } from 'vitest';
import { runOf, SECOND, simulated } from '../../runs.ts';
import { indiaFiveCities } from '../../../../src/engine/scenario/library/india-five-cities.ts';
import { STANDARD_PLAYGROUND_SETTINGS } from '../../../../src/app/run/initial.ts';

const { name, cuts, sites } = indiaFiveCities;

test.each(cuts)(
  'under CP, the cut $id leaves only its majority answering',
  ({ fibres, groups }) => {
    const run = runOf({
      scenario: name,
      mode: 'cp',
      settings: [...STANDARD_PLAYGROUND_SETTINGS, { path: 'traffic', value: 'round' }],
      interventions: [{ kind: 'cut', at: 4 * SECOND, fibres }],
    });
    const answeredAt = simulated(run, 12 * SECOND)
      .history.filter(({ invokedAt, outcome }) => invokedAt > 8 * SECOND && outcome === 'ok')
      .map(({ place }) => sites[place]!.id);
    const majority = sites.map(({ id }) => id).filter((city) => !groups[0]!.hosts.includes(city));
    expect(new Set(answeredAt)).toEqual(new Set(majority));
  },
);
