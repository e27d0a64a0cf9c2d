import { act, fireEvent, screen, within } from '@testing-library/react';
import { expect, it, vi } from 'vitest';
import { currentLessonPosition } from '../../../../src/app/player/guided.ts';
import { SECOND } from '../../../../src/engine/internal.ts';
import type { SafeguardId } from '../../../../src/engine/internal.ts';
import { en as text } from '../../../../src/playground/what-if/safeguards/text/en.ts';
import { en as bugs } from '../../../../src/ui/text/bugs/en.ts';
import { safeguardRuns } from '../../../course/content/answers/played.ts';
import { renderRun } from '../../../ui/shell/render-app.tsx';
import type { RenderedApp } from '../../../ui/shell/render-app.tsx';
import { click, find } from '../../../ui/shell/user.ts';
import { withLessonWorkers } from '../../../course/learn/render-lesson.ts';
import { openSettings } from '../what-if.ts';
import { untilMeasured, watchReplays } from '../replays.ts';

/** The faults of a safeguard's scene, with every safeguard on. */
function renderFaultsOf(id: SafeguardId, options = {}) {
  const { on, until } = safeguardRuns(id);
  return renderRun({ ...on, settings: [] }, until, options);
}

async function openCard(ui: RenderedApp, name: string) {
  act(() => ui.actions.openPanel('safeguards'));
  const card = await screen.findByRole('listitem', { name });
  untilMeasured(ui);
  return card;
}

it.each([
  ['preVote', 'Vashi', 'PreVote'],
  ['checkQuorum', 'BKC', 'CheckQuorum'],
  ['raisedTimestamps', 'Nariman Point', 'Raised timestamps'],
] as const)(
  'once the tab has been seen, the caption tells of %s at %s and leads to its row, which is replayed only while the tab is open',
  async (id, place, name) => {
    const { open, onPost } = watchReplays();
    const ui = await renderFaultsOf(id, { onPost });
    expect(screen.queryByText(text.atWork[id]({ place }))).toBeNull();
    await openCard(ui, name);
    act(() => ui.actions.openPanel(null));
    ui.settle();
    const report = await find.button(text.atWork[id]({ place }));
    expect(open.size).toBe(0);
    fireEvent.click(report);
    const card = await screen.findByRole('listitem', { name });
    untilMeasured(ui);
    await within(card).findByText(/^Without it: \d/);
    expect(screen.getAllByRole('switch')[0]).toHaveAccessibleName(name);
    expect(open.size).toBe(1);
    act(() => ui.actions.openPanel(null));
    expect(open.size).toBe(0);
  },
);

it('a switch replays the run without the safeguard, which is then named beside the mode', async () => {
  const ui = await renderFaultsOf('checkQuorum');
  fireEvent.click(within(await openCard(ui, 'CheckQuorum')).getByRole('switch'));
  ui.settleAfter(
    ({ scenario, rewinding }) =>
      scenario.services['main']?.raft?.checkQuorum === false && !rewinding,
  );
  await screen.findByText(text.now({ outcome: '0 of 4 answered' }));
  await screen.findByText(text.with({ outcome: '4 of 4 answered' }));
  act(() => ui.actions.openPanel(null));
  await screen.findByText('Without CheckQuorum');
});

it('a hidden safeguard is compared with both off, and the other run is named after them', async () => {
  const ui = await renderFaultsOf('readIndex');
  const card = await openCard(ui, 'ReadIndex');
  await within(card).findByText(
    text.withoutBoth({ names: 'CheckQuorum', outcome: '1 stale read' }),
  );
  click(text.compare, card);
  ui.settleAfter(({ comparedRuns }) => comparedRuns.length === 1);
  expect(ui.state().comparedRuns).toEqual([safeguardRuns('readIndex').off]);
  await screen.findAllByText('CP without CheckQuorum and ReadIndex');
});

it('a safeguard that did not matter in the run offers its scene', async () => {
  const ui = await renderFaultsOf('raisedTimestamps', { prepare: withLessonWorkers });
  click(text.show, await openCard(ui, 'Hinted handoff'));
  await act(() => vi.dynamicImportSettled());
  expect(currentLessonPosition(ui.state())?.source).toBe('q-safeguard-hinted-handoff');
});

it('an injected bug that a safeguard hides does what it says once that is switched off', async () => {
  const ui = await renderFaultsOf('antiEntropy');
  await openSettings('Injected bugs');
  fireEvent.click(screen.getByText(bugs.list['hint-for-wrong-copy'].name));
  const settleWith = (field: string) =>
    ui.settleAfter(
      ({ scenario, rewinding }) => field in (scenario.services['main']!.dynamo ?? {}) && !rewinding,
    );
  settleWith('bug');
  expect(ui.state().summary.agree).toBe(true);
  fireEvent.click(await find.button(text.switchOff({ names: 'anti-entropy' })));
  settleWith('antiEntropyInterval');
  expect(ui.state().summary.agree).toBe(false);
});

it('after the repair, the caption says that a higher term deposed the old leader', async () => {
  const { on } = safeguardRuns('readIndex');
  const ui = await renderRun(
    {
      ...on,
      interventions: [
        ...on.interventions,
        { kind: 'heal', at: 6 * SECOND, fibres: ['western-line', 'airoli'] },
      ],
    },
    8 * SECOND,
  );
  await openCard(ui, 'PreVote');
  act(() => ui.actions.openPanel(null));
  expect(await find.button(text.atWork.higherTerm({ place: 'Andheri' }))).toBeVisible();
});

it.each([
  ['comes first', false],
  ['stays in its place under the pointer', true],
])('the safeguard that mattered most is named, and %s', async (_, isPointedAt) => {
  const ui = await renderFaultsOf('randomTimeouts');
  act(() => ui.actions.openPanel('safeguards'));
  const card = await screen.findByRole('listitem', { name: 'PreVote' });
  if (isPointedAt) fireEvent.pointerOver(card);
  untilMeasured(ui);
  await screen.findByText(text.mostHarm({ name: 'random timeouts' }));
  expect(screen.getAllByRole('switch').at(isPointedAt ? -1 : 0)).toHaveAccessibleName(
    'Random timeouts',
  );
});
