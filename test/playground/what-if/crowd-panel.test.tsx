import { act, screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import { count } from '../../../src/ui/text/format.ts';
import { renderApp } from '../../ui/shell/render-app.tsx';
import { runOf } from '../../ui/shell/runs.ts';
import { change, click, find, openBarMenu } from '../../ui/shell/user.ts';
import { openSettings } from './what-if.ts';
import { chosenSettings } from '../../app/chosen-settings.ts';

it('the overload panel counts the requests refused for overload and lists them on click', async () => {
  const ui = await renderApp({ free: true });
  const settings = [
    { path: 'crowd.size', value: 200 },
    { path: 'services.main.serviceMicros', value: 1000 },
  ];
  ui.actions.openFile(JSON.stringify(runOf({ mode: 'cp', settings })));
  ui.until(({ run }) => chosenSettings(run).length === 2);
  ui.playUntil(
    ({ summary }) => summary.operations.filter(({ why }) => why === 'overload').length > 60,
  );
  const { operations } = ui.state().summary;
  const load = operations.filter(({ why }) => why === 'overload').length;
  const panel = await openSettings('Service time');
  expect(panel).toHaveTextContent(
    `${count(load)} of ${count(operations.length)} requests refused for overload.`,
  );
  click('Show the refused ones', panel);
  await find.dialog('Inspect');
  expect(ui.state().listedOperationIds).toHaveLength(load);
});

it('the background traffic control shows the chosen level at once, before the run has been replayed with it', async () => {
  const ui = await renderApp({ free: true, traffic: true });
  openBarMenu();
  const levels = screen.getByRole('combobox', { name: 'Traffic' });
  expect(levels).toHaveDisplayValue('Relatives check');
  for (const [level, name, size] of [
    ['heavy', 'A crowd pays', 200],
    ['off', 'Nobody else', 0],
  ] as const) {
    change(levels, level);
    expect(levels).toHaveDisplayValue(name);
    ui.until(({ scenario }) => scenario.crowd?.size === size);
  }
  act(() => ui.actions.openScenario('mumbai-island-cut'));
  ui.until(({ scenario }) => scenario.name === 'mumbai-island-cut');
  expect(levels).toHaveDisplayValue('Scripted');
});
