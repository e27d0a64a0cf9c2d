import { fireEvent, within } from '@testing-library/react';
import { describe, expect, it } from 'vitest';
import type { Intervention, Mode } from '../../src/engine/index.ts';
import type { RunSummary } from '../../src/store/state/state.ts';
import { renderApp } from './render-app.tsx';
import type { RenderedApp } from './render-app.tsx';
import { CUT, DOUBLE_SPEND, ISLAND, check, ms, pay, runOf } from './runs.ts';
import { click, get, textsOf } from './user.ts';

/** Plays background traffic under AP, without a partition, until there are `violationCount` violations. */
async function crowd(violationCount: number): Promise<RenderedApp> {
  const house = await renderApp({ free: true });
  const run = runOf({ scenario: 'mumbai-island-cut', mode: 'ap', seed: 2 });
  house.actions.openFile(JSON.stringify(run));
  house.until(({ scenario }) => scenario.name === 'mumbai-island-cut');
  house.actions.setSpeed(10);
  house.playUntil(({ slice }) => slice.violations.length >= violationCount);
  return house;
}

/** Plays a run with these interventions until `done` returns true, then opens the "See why" panel. */
async function seeWhy(
  mode: Mode,
  interventions: Intervention[],
  done: (slice: RunSummary) => boolean,
) {
  const house = await renderApp({ free: true });
  house.actions.openFile(JSON.stringify(runOf({ mode, interventions })));
  house.until(({ run }) => run.mode === mode && run.interventions.length === interventions.length);
  house.actions.play(true);
  house.settleAfter(({ slice }) => done(slice));
  click(/^See why/);
  return get.dialog('See why');
}

const isViolated = ({ violations }: RunSummary): boolean => violations.length === 1;
const EARLIER = pay(ms(1200), 'asha', 100);

describe('the “See why” panel, which explains a run’s linearizability verdict', () => {
  it('lists every violation with its cause and shows the proof of the selected one', async () => {
    const house = await crowd(3);
    const { violations } = house.state().slice;
    click('See why');
    const dialog = get.dialog('See why');
    const list = within(dialog).getAllByRole('list').at(-1)!;
    const entries = within(list).getAllByRole('button');
    expect(entries.length).toBe(violations.length);
    // `toHaveTextContent` turns non-breaking spaces into plain ones, so do the same to the expected text.
    const lead = (): string =>
      (dialog.querySelector('.panel-lead')?.textContent ?? '').replaceAll('\u00a0', ' ');
    const rows = (): number => within(dialog).getAllByRole('row').length - 1;
    for (const entry of entries) {
      expect(entry).toHaveTextContent(
        /Replication lag, not a partition: the message about Customer \d+’s ₹\d+ had not yet reached/,
      );
      fireEvent.click(entry);
      expect(entry).toHaveAttribute('aria-current', 'true');
      expect(entry).toHaveTextContent(lead());
      expect(dialog).not.toHaveTextContent('split brain');
      expect(dialog.querySelectorAll('.proof-bar')).toHaveLength(rows());
    }
    expect(new Set(textsOf(entries)).size).toBe(entries.length);
  });

  it('lists at most 20 violations, and gives no second total beside the dashboard’s', async () => {
    const house = await crowd(21);
    const of = house.state().slice.violations.length;
    click('See why');
    const dialog = get.dialog('See why');
    expect(within(dialog).getAllByRole('button', { name: /Certain since/ })).toHaveLength(20);
    expect(of).toBeGreaterThan(20);
    expect(dialog).toHaveTextContent('Violations, each with its proof');
    expect(dialog).not.toHaveTextContent(`${of} violations`);
  });

  it('does not show a list of violations when there is only one', async () => {
    const dialog = await seeWhy('ap', DOUBLE_SPEND, isViolated);
    expect(dialog).not.toHaveTextContent(/violations/i);
    expect(within(dialog).queryByRole('button', { name: /Certain since/ })).toBeNull();
  });

  it('marks the two conflicting payments as the cause, and an earlier payment as not at fault', async () => {
    const interventions = [EARLIER, { ...CUT, at: ms(2000) }, ...DOUBLE_SPEND.slice(1)];
    const dialog = await seeWhy('ap', interventions, isViolated);
    const rowOf = (asked: string): HTMLElement =>
      within(dialog)
        .getByRole('cell', { name: new RegExp(asked) })
        .closest('tr')!;
    const innocent = 'Not at fault: it only stands before them';
    const clashing = 'Clashes with the other';
    expect(rowOf('pay ₹100')).toHaveTextContent(innocent);
    expect(rowOf('pay ₹400')).toHaveTextContent(clashing);
    expect(rowOf('pay ₹300')).toHaveTextContent(clashing);
    expect(within(dialog).getAllByText(innocent)).toHaveLength(1);
    expect(within(dialog).getAllByText(clashing)).toHaveLength(2);
    expect(dialog).toHaveTextContent('This is split brain');
  });

  it('names an acknowledged write that was lost and explains why', async () => {
    const healed = [...DOUBLE_SPEND, { kind: 'heal', at: ms(3500), fibres: ISLAND } as const];
    const dialog = await seeWhy('ap', healed, ({ lostWrites }) => lostWrites.length > 0);
    expect(dialog).toHaveTextContent(
      'Asha’s ₹400 was confirmed; after the repair no replica has it. Last write wins (LWW): the write with the older timestamp is discarded. ' +
        'Who lost the ₹400? Not Asha: in the end the wallet was not charged.',
    );
  });

  it('lists a linearizable run’s operations in linearization order, and says that refused requests are left out', async () => {
    const interventions = [EARLIER, ...DOUBLE_SPEND, check(ms(3400), 'ravi')];
    const dialog = await seeWhy('cp', interventions, ({ time }) => time > ms(4500));
    expect(dialog).toHaveTextContent('The wallet had ₹600.');
    const steps = within(dialog).getAllByRole('listitem');
    expect(steps.map((step) => step.querySelector('b')?.textContent)).toEqual([
      'Asha paid ₹100',
      'Ravi paid ₹300',
      'Ravi saw ₹200',
    ]);
    expect(steps[0]).toHaveTextContent('₹500 left');
    expect(dialog).toHaveTextContent('1 refusal has no place in it: nothing was done.');
  });
});
