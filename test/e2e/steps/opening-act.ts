/** Plays the opening with the caller's input actions, asserting each step's text and map state. */
import { expect, test } from '@playwright/test';
import { mumbai, MUMBAI_CUTS } from '../../../src/engine/scenario/library/mumbai.ts';
import {
  sideNameForTitle,
  personName,
  placeName,
  shortPlaceName,
} from '../../../src/ui/text/names.ts';
import { rupees } from '../../../src/ui/text/format.ts';
import * as on from './page.ts';
import type { SignFacts, Visit } from './page.ts';

export interface OpeningActions {
  readonly cut: () => Promise<void>;
  readonly pay: () => Promise<void>;
  readonly rule: () => Promise<void>;
  readonly repair: () => Promise<void>;
  readonly end: () => Promise<void>;
  /** Presses Next, unless the caption already contains the given text. Null if the opening advances by itself. */
  readonly next: ((unless: string | null) => Promise<void>) | null;
  /** Called with a step's name after its assertions have passed. */
  readonly saw?: (beat: string) => Promise<void>;
}

const SOUTH = ['nariman-point', 'worli'];
const NORTH = ['bkc', 'andheri', 'vashi'];
const LEADER = 'bkc';

interface OpeningContext {
  readonly visit: Visit;
  readonly actions: OpeningActions;
}

/** Waits until the assertion `shown` passes. With reduced motion, presses Next until it does. */
async function reach(
  { actions }: OpeningContext,
  shown: (timeout: number) => Promise<void>,
  sentence: string | null = null,
): Promise<void> {
  const { next } = actions;
  if (next === null) return shown(20_000);
  return expect(async () => {
    try {
      await shown(200);
    } catch (missing) {
      await next(sentence);
      throw missing;
    }
  }).toPass({ timeout: 30_000, intervals: [0] });
}

/** Presses Next at a key sentence. With reduced motion, `reach` does that. */
async function readOn({ visit, actions }: OpeningContext): Promise<void> {
  if (actions.next !== null) return;
  await expect(on.button(visit, visit.words.buttons.next)).toBeVisible();
  await actions.end();
}

const expectCaption = (context: OpeningContext, sentence: string): Promise<void> =>
  reach(
    context,
    (timeout) => expect(on.caption(context.visit)).toContainText(sentence, { timeout }),
    sentence,
  );

async function signsShow(
  { visit }: OpeningContext,
  hosts: readonly string[],
  facts: (host: string) => SignFacts,
): Promise<void> {
  for (const host of hosts) await expect(on.sign(visit, host, facts(host))).toBeVisible();
}

async function expectShown(
  context: OpeningContext,
  person: on.Person,
  ...parts: readonly string[]
): Promise<void> {
  await reach(context, async (timeout) => {
    for (const part of parts) {
      await expect(on.ticket(context.visit, person)).toContainText(part, { timeout });
    }
  });
}

const expectBalance = (
  { visit }: OpeningContext,
  person: on.Person,
  amount: number,
): Promise<void> => expect(on.balance(visit, person, amount)).toBeVisible();

async function expectSideLabel(
  { visit }: OpeningContext,
  group: string,
  replicaCount: number,
): Promise<void> {
  const { words } = visit;
  const chip = on.chip(visit, group);
  await expect(chip).toContainText(sideNameForTitle(words, group));
  // On small screens the replica count in the side's label is shortened to "n/5".
  const expectShown = chip.filter({
    hasText: words.map.ofReplicas({ replicaCount, totalReplicas: 5 }),
  });
  await expect(expectShown.or(chip.filter({ hasText: `${replicaCount}/5` }))).toBeVisible();
}

async function joinedBeats(context: OpeningContext): Promise<void> {
  const { visit, actions } = context;
  const { words } = visit;
  const asha = personName(words, 'asha');
  const ravi = personName(words, 'ravi');
  const all = mumbai.hosts.map(({ id }) => id);
  await test.step('hello: all five replicas of the wallet hold 600', async () => {
    await expect(on.caption(visit)).toHaveText(words.opening.hello);
    await signsShow(context, all, (host) => ({ rupees: 600, leads: host === LEADER }));
    await expectBalance(context, 'asha', 600);
    await expectBalance(context, 'ravi', 600);
    await actions.saw?.('hello');
  });
  await test.step('agree: Asha pays 100, Ravi sees 500', async () => {
    await expectCaption(context, words.opening.agreePays({ payer: asha, amount: 100 }));
    await actions.saw?.('agree-pays');
    await expectShown(
      context,
      'asha',
      words.outcome.paid,
      words.outcome.left({ balanceLeft: 500 }),
    );
    await expectCaption(
      context,
      words.opening.agree({ payer: asha, amount: 100, reader: ravi, valueSeen: 500 }),
    );
    await expectShown(
      context,
      'ravi',
      words.outcome.checked,
      words.outcome.sees({ valueSeen: 500 }),
    );
    await expectBalance(context, 'asha', 500);
    await expectBalance(context, 'ravi', 500);
    await signsShow(context, all, (host) => ({ rupees: 500, leads: host === LEADER }));
    await actions.saw?.('agree');
  });
  await test.step('cut: the three links to cut are highlighted', async () => {
    await expectCaption(context, words.opening.cut);
    await expect(on.button(visit, words.buttons.cutForMe)).toBeVisible();
    await expect(visit.page.locator('.map-cable-asked')).toHaveCount(3);
    for (const fibre of MUMBAI_CUTS[0]!.fibres) {
      await expect(on.cable(visit, fibre, false)).toHaveClass(/map-cable-asked/);
    }
    await actions.saw?.('cut');
    await actions.cut();
  });
}

async function refusedBeats(context: OpeningContext): Promise<void> {
  const { visit, actions } = context;
  const { words, page } = visit;
  const place = placeName(words, 'nariman-point');
  await test.step('parted: the sides have two and three of the five replicas', async () => {
    await expectCaption(
      context,
      words.opening.parted({ majoritySize: 3, minoritySize: 2, totalReplicas: 5 }),
    );
    for (const fibre of mumbai.fibres) {
      const cut = MUMBAI_CUTS[0]!.fibres.includes(fibre.id);
      await expect(on.cable(visit, fibre.id, cut)).toBeVisible();
    }
    await expectSideLabel(context, 'south', 2);
    await expectSideLabel(context, 'north', 3);
    await actions.saw?.('parted');
  });
  await test.step('ask: the user is prompted to make Asha pay', async () => {
    await expectCaption(context, words.opening.ask);
    await actions.saw?.('ask');
    await actions.pay();
  });
  await test.step('refused: Nariman Point cannot reach a majority', async () => {
    await expectCaption(context, words.opening.refused({ place }));
    await expect(on.caption(visit)).toContainText(words.opening.engineersCp);
    await expectShown(context, 'asha', words.outcome.failed, words.outcome.failedPay);
    const wide = (page.viewportSize()?.width ?? 0) >= 900;
    const called = wide ? place : shortPlaceName(words, 'nariman-point');
    await expect(
      on
        .ticket(visit, 'asha')
        .getByText(words.outcome.refusedBy({ place: called }))
        .filter({ visible: true }),
    ).toBeVisible();
    await expect(on.counter(visit)).toContainText(
      words.map.gathered({ replyCount: 2, totalReplicas: 5 }),
    );
    await expectSideLabel(context, 'south', 2);
    await expectSideLabel(context, 'north', 3);
    await actions.saw?.('refused');
    await readOn(context);
    await expectShown(
      context,
      'ravi',
      words.outcome.paid,
      words.outcome.left({ balanceLeft: 200 }),
    );
    // Check the consistency verdict first, because on a small screen the mode selector soon takes its place.
    await expect(on.verdict(visit)).toContainText(words.verdict.fits);
    await expect(on.verdict(visit)).toContainText(words.verdict.checked({ answerCount: 3 }));
    const north = { side: words.inGroup.north, replicaCount: 3, totalReplicas: 5 };
    await expectCaption(
      context,
      words.opening.decided({ payer: personName(words, 'ravi'), amount: 300, ...north }),
    );
    await actions.saw?.('refused-paid');
    await expectBalance(context, 'ravi', 200);
    // Client Asha is on the partitioned southern side, so she cannot have seen client Ravi's payment.
    await expectBalance(context, 'asha', 500);
    await expect(on.phone(visit, 'asha')).not.toContainText(rupees(200));
    await signsShow(context, NORTH, (host) => ({ rupees: 200, leads: host === LEADER }));
    await signsShow(context, SOUTH, (host) => ({
      rupees: 500,
      stale: true,
      refusing: host === 'nariman-point',
    }));
    await readOn(context);
  });
}

async function answeredBeats(context: OpeningContext): Promise<void> {
  const { visit, actions } = context;
  const { words } = visit;
  await test.step('rule: the user is prompted to switch from CP to AP', async () => {
    await expectCaption(context, words.opening.rule);
    await expect(on.modeRadio(visit, 'cp')).toBeChecked();
    await expect(on.modeRadio(visit, 'ap')).not.toBeChecked();
    await actions.saw?.('rule');
    await actions.rule();
  });
  await test.step('replay: under AP, both payments are acknowledged', async () => {
    await expectCaption(context, words.opening.replay);
    await expectShown(
      context,
      'asha',
      words.outcome.paid,
      words.outcome.left({ balanceLeft: 100 }),
    );
    await expectShown(
      context,
      'ravi',
      words.outcome.paid,
      words.outcome.left({ balanceLeft: 200 }),
    );
    await expectBalance(context, 'asha', 100);
    await expectBalance(context, 'ravi', 200);
    await actions.saw?.('replay');
  });
  await test.step('verdict: reports that 700 was paid from a balance of 500', async () => {
    await reach(context, (timeout) =>
      expect(on.verdict(visit)).toContainText(
        words.verdict.paidFrom({ sold: 700, available: 500 }),
        {
          timeout,
        },
      ),
    );
    await expect(on.verdict(visit)).toContainText(
      words.verdict.paidFromWhy({ startBalance: 500, paymentCount: 2 }),
    );
    await expect(
      on.verdict(visit).getByRole('button', { name: words.verdict.seeWhy }),
    ).toBeVisible();
    for (const group of ['south', 'north']) {
      await expectSideLabel(context, group, group === 'south' ? 2 : 3);
    }
    await actions.saw?.('verdict');
    await readOn(context);
  });
}

async function settledBeats(context: OpeningContext): Promise<void> {
  const { visit, actions } = context;
  const { words, page } = visit;
  await test.step('repair: the user is prompted to repair the links', async () => {
    await reach(context, (timeout) =>
      expect(on.button(visit, words.buttons.repairCables)).toBeVisible({ timeout }),
    );
    // Each side of the partition is missing the payment made on the other side.
    await signsShow(context, SOUTH, () => ({ rupees: 100, stale: true }));
    await signsShow(context, NORTH, () => ({ rupees: 200, stale: true }));
    await actions.saw?.('repair');
    await actions.repair();
  });
  await test.step('settled: the replicas converge on 200, and the payment of 400 is lost', async () => {
    const payer = personName(words, 'asha');
    await expectCaption(context, words.opening.settled({ finalBalance: 200, payer, amount: 400 }));
    await signsShow(
      context,
      mumbai.hosts.map(({ id }) => id),
      () => ({ rupees: 200 }),
    );
    for (const { id } of mumbai.fibres) await expect(on.cable(visit, id, false)).toBeVisible();
    const lost = [
      words.map.lost({ lostWriteCount: 1, isMoney: true }),
      words.map.lostBrief({ lostWriteCount: 1 }),
    ];
    await expect(on.chip(visit, 'south')).toContainText(new RegExp(lost.join('|')));
    // Client Asha still shows the old balance of ₹100, because she has received no reply since her payment.
    await expectBalance(context, 'asha', 100);
    await expect(on.verdict(visit)).toContainText(
      words.verdict.paidFrom({ sold: 700, available: 500 }),
    );
    await actions.saw?.('settled');
    // The closing screen would cover the caption, so it opens only when the user presses Next.
    await expect(on.button(visit, words.buttons.next)).toBeVisible();
    await expect(page.getByRole('dialog')).toHaveCount(0);
    await actions.end();
  });
  await test.step('end: the closing screen offers every follow-up button', async () => {
    await reach(context, (timeout) =>
      expect(page.getByRole('dialog')).toContainText(words.opening.end, { timeout }),
    );
    const card = page.getByRole('dialog');
    await expect(card).toContainText(words.opening.endNot);
    for (const door of [words.doors.learn, words.doors.cap, words.doors.free]) {
      await expect(card.getByRole('button', { name: door, exact: true })).toBeVisible();
    }
    await actions.saw?.('end');
  });
}

export async function playOpening(visit: Visit, actions: OpeningActions): Promise<void> {
  const context = { visit, actions };
  await joinedBeats(context);
  await refusedBeats(context);
  await answeredBeats(context);
  await settledBeats(context);
}
