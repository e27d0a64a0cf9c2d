import { fireEvent, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { decodeLink } from '../../src/share/link.ts';
import { ms, resolved, valueOf } from '../engine/runs.ts';
import { renderApp } from './render-app.tsx';

test('Raft’s election timeout and heartbeat can be set, and a link carries them', async () => {
  const house = await renderApp({ free: true });
  const panel = within(await house.openPanel('elections', 'Raft elections'));
  for (const [name, option] of [
    [/^Election timeout/, /^400\sms to/],
    [/^Heartbeat/, /100\sms$/],
  ] as const) {
    const { value } = panel.getByRole<HTMLOptionElement>('option', { name: option });
    fireEvent.change(panel.getByRole('combobox', { name }), { target: { value } });
    house.settle();
  }
  const { run } = valueOf(decodeLink(house.actions.link({}).fragment));
  expect(resolved(run).services['main']!.raft).toEqual({
    electionTimeoutMin: ms(400),
    electionTimeoutMax: ms(800),
    heartbeat: ms(100),
  });
  house.until(({ slice }) => slice.leader !== null);
  const { leader } = house.state().slice;
  fireEvent.click(panel.getByRole('button', { name: 'Crash the leader' }));
  house.settle();
  expect(house.state().run.interventions).toMatchObject([{ kind: 'crash', host: leader }]);
});
