import { act, fireEvent, screen, within } from '@testing-library/react';
import { describe, expect, it } from 'vitest';
import type { Intervention, Mode } from '../../../src/engine/index.ts';
import type { RunSummary } from '../../../src/app/state/state.ts';
import { renderApp } from '../../shell/render-app.tsx';
import type { RenderedApp } from '../../shell/render-app.tsx';
import { CUT, DOUBLE_SPEND, ISLAND, check, ms, pay, runOf } from '../../shell/runs.ts';
import { click, press } from '../../shell/user.ts';
import { findInspect, listedRequests } from './inspect.ts';

/** Plays background traffic under AP, without a partition, until there are `violationCount` violations. */
async function crowd(violationCount: number): Promise<RenderedApp> {
  const ui = await renderApp({ free: true });
  const run = runOf({ scenario: 'mumbai-island-cut', mode: 'ap', seed: 2 });
  ui.actions.openFile(JSON.stringify(run));
  ui.until(({ scenario }) => scenario.name === 'mumbai-island-cut');
  ui.actions.setSpeed(10);
  ui.playUntil(({ summary }) => summary.violations.length >= violationCount);
  return ui;
}

/** Plays a run with these interventions until `done` returns true, then opens the "See why" panel. */
async function seeWhy(
  mode: Mode,
  interventions: Intervention[],
  done: (summary: RunSummary) => boolean,
) {
  const ui = await renderApp({ free: true });
  ui.actions.openFile(JSON.stringify(runOf({ mode, interventions })));
  ui.until(({ run }) => run.mode === mode && run.interventions.length === interventions.length);
  ui.actions.play(true);
  ui.settleAfter(({ summary }) => done(summary));
  // The column offers See why only if there is an anomaly to explain.
  if (ui.state().summary.outcomes.anomalies > 0) click(/^See why/);
  else act(() => ui.actions.openPanel('why'));
  return findInspect();
}

const isViolated = ({ violations }: RunSummary): boolean => violations.length === 1;
const EARLIER = pay(ms(1200), 'asha', 100);

describe('the “See why” panel, which explains a run’s linearizability verdict', () => {
  it('shows the proof and the cause of each anomaly that is chosen in Requests', async () => {
    const ui = await crowd(3);
    const headlines = new Set<string>();
    const { anomalies } = ui.state().summary.outcomes;
    for (let row = 1; row <= anomalies; row++) {
      act(() => ui.actions.openRequests({ figure: 'anomalies' }));
      await listedRequests(ui);
      const chosen = screen.getAllByRole('row')[row]!;
      fireEvent.click(chosen);
      press('Enter', chosen);
      const why = await findInspect();
      expect(why).toHaveTextContent(chosen.children[1]!.textContent);
      expect(why).toHaveTextContent(
        /Cause: Replication lag, not a partition: the message about Customer \d+’s ₹\d+ had not yet reached/,
      );
      expect(why).not.toHaveTextContent('split brain');
      expect(why.querySelectorAll('.proof-bar')).toHaveLength(
        within(why).getAllByRole('row').length - 1,
      );
      headlines.add(why.querySelector('.panel-lead')!.textContent);
    }
    expect(headlines.size).toBeGreaterThanOrEqual(3);
  });

  it('blames a race, not replication lag, for two concurrent payments under QUORUM', async () => {
    const why = await seeWhy(
      'tunable',
      [pay(ms(2000), 'asha', 400), pay(ms(2000), 'ravi', 300)],
      isViolated,
    );
    expect(why).toHaveTextContent(/A race, not a partition: .* A quorum is not a lock/);
    expect(why).not.toHaveTextContent('Replication lag');
  });

  it('offers no other anomaly when there is only one', async () => {
    const dialog = await seeWhy('ap', DOUBLE_SPEND, isViolated);
    expect(dialog).not.toHaveTextContent('Explain another');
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
