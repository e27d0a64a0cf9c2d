import { act, fireEvent, within } from '@testing-library/react';
import { expect, it } from 'vitest';
import { BUILT_IN } from '../../../src/course/content/systems/index.ts';
import { needsReplicatedLog } from '../../../src/engine/internal.ts';
import { removeEntity } from '../../../src/playground/editor/draft/edits.ts';
import { draftProblems } from '../../../src/app/my-work/draft.ts';
import {
  EDITOR_INTERVENTION_KINDS,
  defaultIntervention,
  suggestIntervention,
} from '../../../src/playground/editor/new-intervention.ts';
import {
  boundsAround,
  coordinatesAt,
  toMapPoint,
  isWithinBounds,
} from '../../../src/playground/editor/map-frame.ts';
import { en } from '../../../src/ui/text/editor/en.ts';
import { mergingScenario as MERGING } from '../../../src/course/content/systems/merging/scenario.ts';
import { RICH } from '../../formats/link/rich.ts';
import { renderEditor, unfold } from './editor-harness.tsx';
import { change, click, get } from '../../ui/shell/user.ts';
import { isSmall, sample } from '../../tiers.ts';

it('for each kind of timeline event, the editor creates a valid default event in every scenario that supports it', () => {
  const scenarios = sample(BUILT_IN, (one) => isSmall(one) || one.name === 'bank');
  for (const scenario of [...scenarios, RICH]) {
    for (const kind of EDITOR_INTERVENTION_KINDS) {
      const next = defaultIntervention(scenario, kind, 1_000_000);
      const needsPhone = ['move', 'invoke', 'message', 'answer', 'give-up', 'resend'].includes(
        kind,
      );
      if (!next) {
        const isRaftOnly =
          scenario.name === 'bank' || Object.values(scenario.services).every(needsReplicatedLog);
        const hasOneRule = kind === 'switch' && isRaftOnly;
        expect(hasOneRule || (needsPhone && scenario.clients.length === 0)).toBe(true);
        continue;
      }
      const timeline = [...scenario.timeline, next];
      expect
        .soft(draftProblems({ ...scenario, timeline }), `${kind} in ${scenario.name}`)
        .toEqual([]);
    }
  }
});

it('the scenario editor suggests a partition as the next timeline event, or a repair if links are still cut', () => {
  for (const scenario of BUILT_IN) {
    const [cut] = scenario.cuts;
    const first = suggestIntervention({ ...scenario, timeline: [] }, 1_000_000)!;
    expect(first).toEqual({ kind: 'cut', at: 1_000_000, fibres: cut!.fibres });
    const second = suggestIntervention({ ...scenario, timeline: [first] }, 2_000_000)!;
    expect(second).toEqual({ kind: 'heal', at: 2_000_000, fibres: cut!.fibres });
    expect(suggestIntervention({ ...scenario, timeline: [second, first] }, 3_000_000)!.kind).toBe(
      'cut',
    );
  }
});

it('the scenario editor suggests a whole second for the next timeline event', () => {
  expect(suggestIntervention(BUILT_IN[0]!, 11_192_898)!.at).toBe(12_000_000);
});

it('an event in the scenario editor’s timeline can be changed to any kind', async () => {
  const { panel, draft } = await renderEditor();
  unfold(panel, en.sections.timeline);
  fireEvent.click(await within(panel).findByRole('button', { name: en.add.act }));
  const line = get.group(en.things.timeline({ name: '1' }), panel);
  for (const kind of EDITOR_INTERVENTION_KINDS.slice(1)) {
    change(within(line).getByLabelText(en.fields.act), kind);
    expect(draft().timeline[0]!.kind).toBe(kind);
    expect(draftProblems(draft())).toEqual([]);
    // Besides the kind selector, there is at least one field for the intervention's target.
    expect(line.querySelectorAll('select, input[type=checkbox]').length).toBeGreaterThan(1);
  }
  const undo = get.button(en.undo, panel);
  for (const kind of EDITOR_INTERVENTION_KINDS.toReversed()) {
    expect(draft().timeline[0]!.kind).toBe(kind);
    if (kind !== EDITOR_INTERVENTION_KINDS[0]) fireEvent.click(undo);
  }
  fireEvent.click(undo);
  expect(draft().timeline).toEqual([]);
  click(en.redo, panel);
  expect(draft().timeline).toHaveLength(1);
});

it('in the scenario editor, changing a timeline event’s kind keeps the event’s id and any references to it', async () => {
  const { panel, editor, draft } = await renderEditor();
  unfold(panel, en.sections.timeline);
  click(en.add.act, panel);
  const strategies = { calm: [{ path: 'timeline.outage.off', value: true }] };
  const timeline = [{ ...draft().timeline[0]!, id: 'outage' }];
  act(() => editor.edit(null, (now) => ({ ...now, timeline, strategies })));
  change(within(panel).getByLabelText(en.fields.act), 'crash');
  expect(draft()).toMatchObject({ timeline: [{ kind: 'crash', id: 'outage' }], strategies });
});

it('the scenario editor offers an optional delay for a forced failover, but not for a leadership transfer', async () => {
  const { panel, draft } = await renderEditor();
  unfold(panel, en.sections.timeline);
  fireEvent.click(within(panel).getByRole('button', { name: en.add.act }));
  change(within(panel).getByLabelText(en.fields.act), 'takeover');
  change(within(panel).getByLabelText(en.fields.opensAfter), '2.5');
  expect(draft().timeline).toMatchObject([{ kind: 'takeover', delay: 2_500_000 }]);
  change(within(panel).getByLabelText(en.fields.opensAfter), '');
  expect(draft().timeline[0]).not.toHaveProperty('delay');
  change(within(panel).getByLabelText(en.fields.act), 'transfer');
  expect(within(panel).queryByLabelText(en.fields.opensAfter)).toBeNull();
});

it('typing in one field of the scenario editor is a single undo step', async () => {
  const { panel, field, draft } = await renderEditor();
  unfold(panel, en.sections.whole);
  const delay = field(en.fields.detectionDelay);
  for (const text of ['1', '15', '150']) change(delay, text);
  expect(draft().detectionDelay).toBe(150_000);
  change(delay, '');
  expect(delay.getAttribute('aria-invalid')).toBe('true');
  const run = get.button(en.run, panel);
  expect(run).toHaveProperty('disabled', true);
  expect(within(panel).getAllByText(/is missing\.$/).length).toBeGreaterThan(0);
  click(en.undo, panel);
  expect(draft().detectionDelay).toBe(200_000);
  expect(run).toHaveProperty('disabled', false);
});

it('in the scenario editor, a client can be switched between manual control and an automatic workload', async () => {
  const { panel, field, draft } = await renderEditor();
  unfold(panel, en.sections.clients);
  unfold(panel, 'Asha');
  const before = draft();
  const by = field(en.byItself);
  fireEvent.click(by);
  expect(draftProblems(draft())).toEqual([]);
  change(field(en.fields.gapMin), '900');
  change(field(en.fields.readShare), '25');
  expect(draft().clients[0]!.workload).toMatchObject({
    gapMin: 900_000,
    readShare: 0.25,
    keys: ['wallet'],
  });
  change(field(en.fields.gapMin), '3000');
  expect(draftProblems(draft())).toMatchObject([{ path: 'clients.0.workload.gapMin' }]);
  fireEvent.click(by);
  expect(draft().clients).toEqual(before.clients);
});

it('in the scenario editor, a host’s clock offset and disk latency can be set and cleared', async () => {
  const { panel, field, draft } = await renderEditor();
  unfold(panel, en.sections.hosts);
  unfold(panel, 'BKC');
  change(field(en.fields.clockOffset), '-250');
  fireEvent.click(field(en.disk));
  expect(draft().hosts[2]).toMatchObject({
    id: 'bkc',
    clockOffset: -250_000,
    disk: { kind: 'uniform' },
  });
  expect(draftProblems(draft())).toEqual([]);
  change(field(en.fields.clockOffset), '');
  fireEvent.click(field(en.disk));
  expect(draft().hosts[2]).toEqual({ id: 'bkc', site: 'bkc' });
});

it('the editor lets a network link use each latency distribution, and shows its p50 and p99', async () => {
  const { panel, field, draft } = await renderEditor();
  unfold(panel, en.sections.fibres);
  unfold(panel, 'harbour');
  const latency = () => draft().fibres.find(({ id }) => id === 'harbour')!.latency;
  const kind = field(en.fields.kind);
  for (const law of ['constant', 'exponential', 'pareto', 'uniform', 'mixture'] as const) {
    change(kind, law);
    expect(latency().kind).toBe(law);
    expect(draftProblems(draft())).toEqual([]);
  }
  expect(panel).toHaveTextContent(en.part({ partNumber: 1, messagePercent: '90' }));
  expect(panel).toHaveTextContent(/Latency: p50 2\d\sms, p99 \d/);
  // The editor shows extra digits when p50 and p99 would otherwise round to the same value.
  change(kind, 'uniform');
  change(field(en.fields.min), '19.5');
  change(field(en.fields.max), '20.5');
  expect(panel).toHaveTextContent(/p50 20\sms, p99 20\.\d+\sms/);
  change(kind, 'mixture');
  const [first] = within(panel).getAllByLabelText(en.fields.weight);
  change(first!, '3');
  expect(panel).toHaveTextContent(en.part({ partNumber: 1, messagePercent: '75' }));
  click(en.add.part, panel);
  click('Remove part 2', panel);
  expect(latency()).toMatchObject({ kind: 'mixture', parts: [{ weight: 3 }, { weight: 1 }] });
  change(field(en.fields.capacity), '12.5');
  expect(draft().fibres.find(({ id }) => id === 'harbour')!.capacity).toBe(12_500);
  fireEvent.click(field(en.reverse));
  expect(draft().fibres.find(({ id }) => id === 'harbour')!.reverse).toEqual(latency());
  expect(draftProblems(draft())).toEqual([]);
});

it('the editor can add a predefined partition (a named cut), rename it, change its links and name its sides', async () => {
  const { panel, draft } = await renderEditor();
  unfold(panel, en.sections.cuts);
  click(en.add.cut, panel);
  const cut = () => draft().cuts.at(-1)!;
  expect(cut()).toMatchObject({ id: 'nariman-point', groups: [] });
  const made = get.group(en.things.cuts({ name: 'Nariman Point' }), panel);
  change(within(made).getByLabelText('Nariman Point'), 'the-tip');
  change(within(made).getByLabelText('Worli, BKC, Andheri and Vashi'), 'main-land');
  expect(cut().groups).toEqual([
    { name: 'the-tip', hosts: ['nariman-point'] },
    { name: 'main-land', hosts: ['worli', 'bkc', 'andheri', 'vashi'] },
  ]);
  fireEvent.click(within(made).getByLabelText('harbour'));
  expect(made).toHaveTextContent(en.partsNobody);
  fireEvent.click(within(made).getByLabelText('harbour'));
  expect(cut().groups).toHaveLength(2);
  const name = within(made).getByLabelText(en.name);
  change(name, 'tip');
  fireEvent.blur(name);
  expect(cut().id).toBe('tip');
  expect(draftProblems(draft())).toEqual([]);
});

it('in the scenario editor, renaming a link to a name already in use takes effect only once that name is free', async () => {
  const { panel, editor, field, draft } = await renderEditor();
  unfold(panel, en.sections.fibres);
  unfold(panel, 'harbour');
  const named = () => field(en.name);
  const run = get.button(en.run, panel);
  change(named(), 'airoli');
  fireEvent.blur(named());
  expect(named()).toHaveAttribute('aria-invalid', 'true');
  // The new name stays pending after an unrelated edit.
  change(field(en.fields.loss), '2');
  expect(named()).toHaveValue('airoli');
  expect(run).toBeDisabled();
  // Remove the link already named "airoli", which lets the other link's pending rename take effect.
  act(() => editor.edit(null, (now) => removeEntity(now, 'fibre', 'airoli')));
  unfold(panel, 'Airoli');
  expect(named()).toHaveValue('airoli');
  expect(run).toBeEnabled();
  expect(draft().cuts[0]!.fibres).toContain('airoli');
  const undo = get.button(en.undo, panel);
  for (const left of ['airoli', 'airoli', 'harbour']) {
    fireEvent.click(undo);
    unfold(panel, 'harbour');
    expect(named()).toHaveValue(left);
  }
  expect(undo).toBeDisabled();
});

it('clicking a validation error in the scenario editor expands its section and focuses the field', async () => {
  const { panel, field } = await renderEditor();
  unfold(panel, en.sections.whole);
  change(field(en.fields.duration), '-1');
  const whole = within(panel).getByText(en.sections.whole).closest('details')!;
  act(() => {
    whole.open = false;
    fireEvent(whole, new Event('toggle'));
  });
  expect(within(panel).queryByLabelText(en.fields.duration)).toBeNull();
  const wrong = within(panel).getByRole('list', { name: en.wrong });
  fireEvent.click(within(wrong).getByRole('button'));
  const duration = field(en.fields.duration);
  expect(duration).toHaveFocus();
  fireEvent.keyDown(duration, { key: 'z', ctrlKey: true });
  expect(duration).toHaveValue('60');
  fireEvent.keyDown(duration, { key: 'Z', ctrlKey: true, shiftKey: true });
  expect(duration).toHaveValue('-1');
});

it('removing a site in the scenario editor reports the dependent items that were removed with it', async () => {
  const { panel, draft } = await renderEditor();
  unfold(panel, 'Vashi');
  const remove = en.remove({ itemName: en.things.sites({ name: 'Vashi' }) });
  click(remove, panel);
  expect(panel).toHaveTextContent(
    'It can run. Removed with it: 3 cables, 1 machine and 1 named cut. Undo edit brings all back.',
  );
  expect(within(panel).getByText(en.sections.sites).closest('summary')).toHaveFocus();
  click(en.undo, panel);
  expect(panel).not.toHaveTextContent('Removed with it');
  expect(draft().hosts).toHaveLength(5);
});

it('the editor’s minimap shows every site, at a position that converts back to the site’s longitude and latitude', () => {
  for (const { sites } of BUILT_IN) {
    const frame = boundsAround(sites);
    for (const site of sites) {
      expect(isWithinBounds(frame, site)).toBe(true);
      const { x, y } = toMapPoint(frame, site);
      const again = coordinatesAt(frame, x, y);
      expect(again.lon).toBeCloseTo(site.lon, 3);
      expect(again.lat).toBeCloseTo(site.lat, 3);
    }
  }
  for (const sites of [[], [{ lon: 180, lat: 90 }], [{ lon: -180, lat: -90 }]]) {
    const frame = boundsAround(sites);
    const { lon, lat } = coordinatesAt(frame, 1e6, -1e6);
    expect(Math.abs(lon)).toBeLessThanOrEqual(180);
    expect(Math.abs(lat)).toBeLessThanOrEqual(90);
  }
});

it('when a file cannot be opened, the scenario editor shows the error until the next edit', async () => {
  const { panel, field, draft } = await renderEditor();
  const before = draft();
  const file = new File(['{"version":1,"name":"<b>"}'], 'absurd.json');
  fireEvent.change(field(en.open), { target: { files: [file] } });
  const said = await within(panel).findByRole('alert');
  expect(said).toHaveTextContent(/^This file was not opened\./);
  expect(said.parentElement).toContainElement(within(panel).getByText(en.runs));
  expect(draft()).toEqual(before);
  unfold(panel, en.sections.whole);
  change(field(en.fields.name), 'renamed');
  expect(within(panel).queryByRole('alert')).toBeNull();
});

it('the editor for a scripted request offers only the operations and fields that its key’s datatype supports', async () => {
  const { panel, editor, field, draft } = await renderEditor();
  const { timeline, ...merging } = MERGING;
  const item = timeline.find((each) => each.kind === 'invoke')!;
  act(() => editor.edit(null, () => ({ ...merging, timeline: [item] })));
  unfold(panel, en.sections.timeline);
  act(() => editor.revealNewItem('timeline.0'));
  const asks = () => [...field(en.fields.change).options].map(({ value }) => value);
  const now = () => draft().timeline[0];
  expect(asks()).toEqual(['check', 'act:add', 'act:remove']);
  expect(within(panel).queryByLabelText(en.fields.amount)).toBeNull();
  const fields = () => {
    const line = now();
    return line?.kind === 'invoke' && line.request.kind === 'change' ? line.request.change : null;
  };
  change(field(en.ownFields.text), 'lamps');
  expect(fields()).toEqual({ kind: 'act', name: 'add', fields: { item: 'lamps' } });
  change(field(en.ownFields.text), '');
  expect(draftProblems(draft())).toHaveLength(1);
  // The key "page" holds text, which does not support `add`. Selecting it must reset the request to a read.
  change(field(en.forValueKind('list').fields.key), 'page');
  expect(now()).toMatchObject({ request: { kind: 'check', key: 'page' } });
  expect(draftProblems(draft())).toEqual([]);
  change(field(en.fields.change), 'act:insert');
  change(field(en.ownFields.place), '4');
  change(field(en.ownFields.text), 'oil ');
  expect(fields()).toEqual({ kind: 'act', name: 'insert', fields: { at: 4, text: 'oil ' } });
  expect(draftProblems(draft())).toEqual([]);
  change(field(en.fields.client), 'sunita');
  // The likes counter is a CRDT, so the editor offers no operation that overwrites it.
  expect(asks()).toEqual(['check', 'pay', 'add']);
  change(field(en.fields.change), 'add');
  change(field(en.forValueKind('likes').fields.amount), '3');
  expect(now()).toMatchObject({ request: { key: 'likes', change: { kind: 'add', amount: 3 } } });
  expect(draftProblems(draft())).toEqual([]);
});

it('the editor does not mention wallets or rupees when a counter holds likes or seats', async () => {
  const { panel, editor, field } = await renderEditor();
  const fan = MERGING.clients.findIndex(({ id }) => id.startsWith('fan'));
  act(() => editor.edit(null, () => ({ ...MERGING, timeline: [] })));
  for (const path of ['services.likes', 'services.seats', `clients.${fan}`])
    act(() => editor.revealField(path));
  expect(field('Likes at the start')).toHaveValue('0');
  expect(field('Seats at the start')).toHaveValue('90');
  expect(field('Likes at once, at most')).toHaveValue('1');
  expect(panel).toHaveTextContent('Remove counter likes');
  expect(panel).not.toHaveTextContent(/in rupees|wallets|Wallet(?!, card, NEFT)/);
});
