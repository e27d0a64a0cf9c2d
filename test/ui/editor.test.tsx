/** Own system, on the real application: every kind of field, fault and name, and their undo. */
import { act, fireEvent, within } from '@testing-library/react';
import { expect, it, vi } from 'vitest';
import { BUILT_IN } from '../../src/engine/index.ts';
import { without } from '../../src/store/draft/edits.ts';
import { problemsOf } from '../../src/store/draft/draft.ts';
import { editorOf } from '../../src/store/draft/editing.ts';
import { ACT_KINDS, newAct, nextAct } from '../../src/ui/panels/editor/new-act.ts';
import { frameAround, placeAt, pointOf, shows } from '../../src/ui/panels/editor/map-frame.ts';
import { en } from '../../src/words/editor/en.ts';
import { merging as MERGING } from '../../src/engine/systems/merging/scenario.ts';
import { RICH } from '../links/rich.ts';
import { change, draftIn, opened, unfold } from './desk.tsx';
import { openHouse } from './house.tsx';

vi.setConfig({ testTimeout: 120_000 });

it('every kind of fault and act begins as one that can run, wherever there is what it needs', () => {
  // The evening only adds a crowd to the small stage with banks.
  for (const scenario of [...BUILT_IN.filter(({ name }) => name !== 'upi-evening'), RICH]) {
    for (const kind of ACT_KINDS) {
      const next = newAct(scenario, kind, 1_000_000);
      const needsPhone = ['move', 'invoke', 'message', 'answer'].includes(kind);
      if (!next) {
        const hasOneRule = kind === 'switch' && scenario.name === 'upi';
        expect(hasOneRule || (needsPhone && scenario.clients.length === 0)).toBe(true);
        continue;
      }
      const timeline = [...scenario.timeline, next];
      expect(problemsOf({ ...scenario, timeline })).toEqual([]);
    }
  }
});

it('a timeline is proposed that parts somebody, and then repairs it', () => {
  for (const scenario of BUILT_IN) {
    const [cut] = scenario.cuts;
    const first = nextAct({ ...scenario, timeline: [] }, 1_000_000)!;
    expect(first).toEqual({ kind: 'cut', at: 1_000_000, fibres: cut!.fibres });
    const second = nextAct({ ...scenario, timeline: [first] }, 2_000_000)!;
    expect(second).toEqual({ kind: 'heal', at: 2_000_000, fibres: cut!.fibres });
    expect(nextAct({ ...scenario, timeline: [second, first] }, 3_000_000)!.kind).toBe('cut');
  }
});

it('each kind can be chosen in the timeline, and each choice is undone', async () => {
  const house = await openHouse({ free: true });
  const panel = await opened(house);
  unfold(panel, en.sections.timeline);
  fireEvent.click(within(panel).getByRole('button', { name: en.add.act }));
  const line = within(panel).getByRole('group', { name: en.things.timeline({ name: '1' }) });
  for (const kind of ACT_KINDS.slice(1)) {
    fireEvent.change(within(line).getByLabelText(en.fields.act), { target: { value: kind } });
    expect(draftIn(house).timeline[0]!.kind).toBe(kind);
    expect(problemsOf(draftIn(house))).toEqual([]);
    // Whatever it is about has a field of its own.
    expect(line.querySelectorAll('select, input[type=checkbox]').length).toBeGreaterThan(1);
  }
  const undo = within(panel).getByRole('button', { name: en.undo });
  for (const kind of ACT_KINDS.toReversed()) {
    expect(draftIn(house).timeline[0]!.kind).toBe(kind);
    if (kind !== ACT_KINDS[0]) fireEvent.click(undo);
  }
  fireEvent.click(undo);
  expect(draftIn(house).timeline).toEqual([]);
  fireEvent.click(within(panel).getByRole('button', { name: en.redo }));
  expect(draftIn(house).timeline).toHaveLength(1);
});

it('typing in one field is one edit; an emptied number is missing, not gone', async () => {
  const house = await openHouse({ free: true });
  const panel = await opened(house);
  unfold(panel, en.sections.whole);
  const delay = within(panel).getByLabelText(en.fields.detectionDelay);
  for (const text of ['1', '15', '150']) fireEvent.change(delay, { target: { value: text } });
  expect(draftIn(house).detectionDelay).toBe(150_000);
  fireEvent.change(delay, { target: { value: '' } });
  expect(delay.getAttribute('aria-invalid')).toBe('true');
  const run = within(panel).getByRole('button', { name: en.run });
  expect(run).toHaveProperty('disabled', true);
  expect(within(panel).getAllByText(/is missing\.$/).length).toBeGreaterThan(0);
  fireEvent.click(within(panel).getByRole('button', { name: en.undo }));
  expect(draftIn(house).detectionDelay).toBe(200_000);
  expect(run).toHaveProperty('disabled', false);
});

it('a phone becomes a customer that acts by itself, and a phone again', async () => {
  const house = await openHouse({ free: true });
  const panel = await opened(house);
  unfold(panel, en.sections.clients);
  unfold(panel, 'Asha');
  const before = draftIn(house);
  const by = within(panel).getByLabelText(en.byItself);
  fireEvent.click(by);
  expect(problemsOf(draftIn(house))).toEqual([]);
  fireEvent.change(within(panel).getByLabelText(en.fields.gapMin), { target: { value: '900' } });
  fireEvent.change(within(panel).getByLabelText(en.fields.readShare), { target: { value: '25' } });
  expect(draftIn(house).clients[0]!.workload).toMatchObject({
    gapMin: 900_000,
    readShare: 0.25,
    keys: ['wallet'],
  });
  fireEvent.change(within(panel).getByLabelText(en.fields.gapMin), { target: { value: '3000' } });
  expect(problemsOf(draftIn(house))).toMatchObject([{ path: 'clients.0.workload.gapMin' }]);
  fireEvent.click(by);
  expect(draftIn(house).clients).toEqual(before.clients);
});

it('a machine has its clock and its disk', async () => {
  const house = await openHouse({ free: true });
  const panel = await opened(house);
  unfold(panel, en.sections.hosts);
  unfold(panel, 'BKC');
  change(within(panel).getByLabelText(en.fields.clockOffset), '-250');
  fireEvent.click(within(panel).getByLabelText(en.disk));
  expect(draftIn(house).hosts[2]).toMatchObject({
    id: 'bkc',
    clockOffset: -250_000,
    disk: { kind: 'uniform' },
  });
  expect(problemsOf(draftIn(house))).toEqual([]);
  change(within(panel).getByLabelText(en.fields.clockOffset), '');
  fireEvent.click(within(panel).getByLabelText(en.disk));
  expect(draftIn(house).hosts[2]).toEqual({ id: 'bkc', site: 'bkc' });
});

it('a cable varies by any law, and what the law comes to is said', async () => {
  const house = await openHouse({ free: true });
  const panel = await opened(house);
  unfold(panel, en.sections.fibres);
  unfold(panel, 'harbour');
  const latency = () => draftIn(house).fibres.find(({ id }) => id === 'harbour')!.latency;
  const kind = within(panel).getByLabelText(en.fields.kind);
  for (const law of ['constant', 'exponential', 'pareto', 'uniform', 'mixture'] as const) {
    change(kind, law);
    expect(latency().kind).toBe(law);
    expect(problemsOf(draftIn(house))).toEqual([]);
  }
  expect(panel).toHaveTextContent(en.part({ n: 1, share: '90' }));
  expect(panel).toHaveTextContent(/Latency: p50 2\d\sms, p99 \d/);
  // Two figures that say the same would say nothing.
  change(kind, 'uniform');
  change(within(panel).getByLabelText(en.fields.min), '19.5');
  change(within(panel).getByLabelText(en.fields.max), '20.5');
  expect(panel).toHaveTextContent(/p50 20\sms, p99 20\.\d+\sms/);
  change(kind, 'mixture');
  const [first] = within(panel).getAllByLabelText(en.fields.weight);
  change(first!, '3');
  expect(panel).toHaveTextContent(en.part({ n: 1, share: '75' }));
  fireEvent.click(within(panel).getByRole('button', { name: en.add.part }));
  fireEvent.click(within(panel).getByRole('button', { name: 'Remove part 2' }));
  expect(latency()).toMatchObject({ kind: 'mixture', parts: [{ weight: 3 }, { weight: 1 }] });
  change(within(panel).getByLabelText(en.fields.capacity), '12.5');
  expect(draftIn(house).fibres.find(({ id }) => id === 'harbour')!.capacity).toBe(12_500);
  fireEvent.click(within(panel).getByLabelText(en.reverse));
  expect(draftIn(house).fibres.find(({ id }) => id === 'harbour')!.reverse).toEqual(latency());
  expect(problemsOf(draftIn(house))).toEqual([]);
});

it('a named cut is made, named, given other cables, and its sides names', async () => {
  const house = await openHouse({ free: true });
  const panel = await opened(house);
  unfold(panel, en.sections.cuts);
  fireEvent.click(within(panel).getByRole('button', { name: en.add.cut }));
  const cut = () => draftIn(house).cuts.at(-1)!;
  expect(cut()).toMatchObject({ id: 'nariman-point', groups: [] });
  const made = within(panel).getByRole('group', {
    name: en.things.cuts({ name: 'Nariman Point' }),
  });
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
  expect(problemsOf(draftIn(house))).toEqual([]);
});

it('a name that is taken stays in its field, through other edits, until it is free', async () => {
  const house = await openHouse({ free: true });
  const panel = await opened(house);
  unfold(panel, en.sections.fibres);
  unfold(panel, 'harbour');
  const named = (): HTMLInputElement => within(panel).getByLabelText(en.name);
  const run = within(panel).getByRole('button', { name: en.run });
  change(named(), 'airoli');
  fireEvent.blur(named());
  expect(named()).toHaveAttribute('aria-invalid', 'true');
  // Another edit leaves it where it is.
  change(within(panel).getByLabelText(en.fields.loss), '2');
  expect(named()).toHaveValue('airoli');
  expect(run).toBeDisabled();
  // The one that had the name goes: now it can be given.
  act(() => editorOf(house.theatre.app).edit(null, (draft) => without(draft, 'fibre', 'airoli')));
  unfold(panel, 'Airoli');
  expect(named()).toHaveValue('airoli');
  expect(run).toBeEnabled();
  expect(draftIn(house).cuts[0]!.fibres).toContain('airoli');
  const undo = within(panel).getByRole('button', { name: en.undo });
  for (const left of ['airoli', 'airoli', 'harbour']) {
    fireEvent.click(undo);
    unfold(panel, 'harbour');
    expect(named()).toHaveValue(left);
  }
  expect(undo).toBeDisabled();
});

it('a problem in a folded section is led to, and undone by the keys everybody knows', async () => {
  const house = await openHouse({ free: true });
  const panel = await opened(house);
  unfold(panel, en.sections.whole);
  change(within(panel).getByLabelText(en.fields.duration), '-1');
  const whole = within(panel).getByText(en.sections.whole).closest('details')!;
  act(() => {
    whole.open = false;
    fireEvent(whole, new Event('toggle'));
  });
  expect(within(panel).queryByLabelText(en.fields.duration)).toBeNull();
  const wrong = within(panel).getByRole('list', { name: en.wrong });
  fireEvent.click(within(wrong).getByRole('button'));
  const duration = within(panel).getByLabelText(en.fields.duration);
  expect(duration).toHaveFocus();
  fireEvent.keyDown(duration, { key: 'z', ctrlKey: true });
  expect(duration).toHaveValue(60);
  fireEvent.keyDown(duration, { key: 'Z', ctrlKey: true, shiftKey: true });
  expect(duration).toHaveValue(-1);
});

it('tells what went with a place; of a list only the newest stands open', async () => {
  const house = await openHouse({ free: true });
  const panel = await opened(house);
  unfold(panel, 'Vashi');
  const remove = en.remove({ what: en.things.sites({ name: 'Vashi' }) });
  fireEvent.click(within(panel).getByRole('button', { name: remove }));
  expect(panel).toHaveTextContent(
    'It can run. Removed with it: 3 cables, 1 machine and 1 named cut. Undo edit brings all back.',
  );
  expect(within(panel).getByText(en.sections.sites).closest('summary')).toHaveFocus();
  fireEvent.click(within(panel).getByRole('button', { name: en.undo }));
  expect(panel).not.toHaveTextContent('Removed with it');
  expect(draftIn(house).hosts).toHaveLength(5);
  for (const n of [1, 2]) {
    fireEvent.click(within(panel).getByRole('button', { name: en.add.site }));
    const items = within(panel).getAllByRole('group', { name: /^Place/ });
    expect(items.map((item) => item.getAttribute('aria-label'))).toEqual([`Place place-${n}`]);
  }
});

it('the small map shows all places, and a place is where its point is', () => {
  for (const { sites } of BUILT_IN) {
    const frame = frameAround(sites);
    for (const site of sites) {
      expect(shows(frame, site)).toBe(true);
      const { x, y } = pointOf(frame, site);
      const again = placeAt(frame, x, y);
      expect(again.lon).toBeCloseTo(site.lon, 3);
      expect(again.lat).toBeCloseTo(site.lat, 3);
    }
  }
  for (const sites of [[], [{ lon: 180, lat: 90 }], [{ lon: -180, lat: -90 }]]) {
    const frame = frameAround(sites);
    const { lon, lat } = placeAt(frame, 1e6, -1e6);
    expect(Math.abs(lon)).toBeLessThanOrEqual(180);
    expect(Math.abs(lat)).toBeLessThanOrEqual(90);
  }
});

it('says why a file was not opened beside what can run, until something is changed', async () => {
  const house = await openHouse({ free: true });
  const panel = await opened(house);
  const before = draftIn(house);
  const file = new File(['{"version":1,"name":"<b>"}'], 'absurd.json');
  fireEvent.change(within(panel).getByLabelText(en.open), { target: { files: [file] } });
  const said = await within(panel).findByRole('alert', {}, { timeout: 60_000 });
  expect(said).toHaveTextContent(/^This file was not opened\./);
  // It stands where nothing scrolls.
  expect(said.parentElement).toContainElement(within(panel).getByText(en.runs));
  expect(draftIn(house)).toEqual(before);
  unfold(panel, en.sections.whole);
  change(within(panel).getByLabelText(en.fields.name), 'renamed');
  expect(within(panel).queryByRole('alert')).toBeNull();
});

it('an amount is asked for only where there is one, and another key is asked what it takes', async () => {
  const house = await openHouse({ free: true });
  const panel = await opened(house);
  const { timeline, ...merging } = MERGING;
  const item = timeline.find((each) => each.kind === 'invoke')!;
  act(() => editorOf(house.theatre.app).edit(null, () => ({ ...merging, timeline: [item] })));
  unfold(panel, en.sections.timeline);
  act(() => editorOf(house.theatre.app).showNew('timeline.0'));
  const field = (label: string) => within(panel).getByLabelText<HTMLSelectElement>(label);
  const asks = () => [...field(en.fields.change).options].map(({ value }) => value);
  const now = () => draftIn(house).timeline[0];
  expect(asks()).toEqual(['check', 'act:add', 'act:remove']);
  expect(within(panel).queryByLabelText(en.fields.amount)).toBeNull();
  const fields = () => {
    const line = now();
    return line?.kind === 'invoke' && line.act.kind === 'change' ? line.act.change : null;
  };
  change(within(panel).getByLabelText(en.ownFields.text), 'lamps');
  expect(fields()).toEqual({ kind: 'act', name: 'add', fields: { item: 'lamps' } });
  change(within(panel).getByLabelText(en.ownFields.text), '');
  expect(problemsOf(draftIn(house))).toHaveLength(1);
  // A page takes no items.
  change(field(en.ofKept('list').fields.key), 'page');
  expect(now()).toMatchObject({ act: { kind: 'check', key: 'page' } });
  expect(problemsOf(draftIn(house))).toEqual([]);
  change(field(en.fields.change), 'act:insert');
  change(within(panel).getByLabelText(en.ownFields.place), '4');
  change(within(panel).getByLabelText(en.ownFields.text), 'oil ');
  expect(fields()).toEqual({ kind: 'act', name: 'insert', fields: { at: 4, text: 'oil ' } });
  expect(problemsOf(draftIn(house))).toEqual([]);
  change(field(en.fields.client), 'sunita');
  // Likes merge: nobody replaces them.
  expect(asks()).toEqual(['check', 'pay', 'add']);
  change(field(en.fields.change), 'add');
  change(within(panel).getByLabelText(en.ofKept('likes').fields.amount), '3');
  expect(now()).toMatchObject({ act: { key: 'likes', change: { kind: 'add', amount: 3 } } });
  expect(problemsOf(draftIn(house))).toEqual([]);
});

it('a counter of likes is no wallet, and its fans pay no rupees', async () => {
  const house = await openHouse({ free: true });
  const panel = await opened(house);
  const fan = MERGING.clients.findIndex(({ id }) => id.startsWith('fan'));
  act(() => editorOf(house.theatre.app).edit(null, () => ({ ...MERGING, timeline: [] })));
  for (const path of ['services.likes', 'services.seats', `clients.${fan}`])
    act(() => editorOf(house.theatre.app).goTo(path));
  expect(within(panel).getByLabelText('Likes at the start')).toHaveValue(0);
  expect(within(panel).getByLabelText('Seats at the start')).toHaveValue(90);
  expect(within(panel).getByLabelText('Likes at once, at most')).toHaveValue(1);
  expect(panel).toHaveTextContent('Remove counter likes');
  expect(panel).not.toHaveTextContent(/in rupees|wallets|Wallet(?!, card, NEFT)/);
});
