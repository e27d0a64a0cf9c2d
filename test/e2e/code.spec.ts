import type { Page } from '@playwright/test';
import { en as homework } from '../../src/course/homework/text/en.ts';
import { withProtocol } from '../../src/engine/internal.ts';
import { CHALLENGES } from '../../src/tools/model.ts';
import { commandJson } from '../cli/command.ts';
import { DEVELOPMENT_BUGS } from '../tools/model/challenge/planted-bugs.ts';
import { example } from '../engine/protocol/custom/protocols.ts';
import { fragmentOf, runOf } from './run-by-link.ts';
import { expectAccessible } from './steps/axe.ts';
import { activate, control } from './steps/controls.ts';
import { presetLanguage } from './steps/languages.ts';
import { RUNAWAY, runawaySource } from './steps/runaway-code.ts';
import { expect, test } from './steps/test.ts';
import { sample, sized } from '../tiers.ts';

test.use({ savesData: true });

const button = (page: Page, name: string | RegExp) =>
  page.getByRole('button', { name, exact: true });
const editor = (page: Page) => page.getByRole('textbox', { name: 'The replica’s code' });
const heading = (page: Page, name: string | RegExp) => page.getByRole('heading', { name });

/** A test plays hundreds of runs. */
const SEARCH = { timeout: 60_000 };

async function write(page: Page, source: string): Promise<void> {
  await editor(page).press('ControlOrMeta+a');
  await page.keyboard.insertText(source);
}

async function gradeList(page: Page, task: string, list: string): Promise<void> {
  await page.goto('/?homework');
  await button(page, 'One you set before').click();
  await page.getByLabel('The link that you sent').fill(`https://example.org/${task}`);
  await page.keyboard.press('Enter');
  await page.getByLabel('Paste names and links').fill(list);
  await button(page, 'Grade').click();
}

const hashInNode = async (fragment: string, until: string): Promise<string> =>
  (await commandJson<{ traceHash: string }>('simulate', `#${fragment}`, '--until', until))
    .traceHash;

test('a student fails a challenge, solves it, and hands in a link that holds the code', async ({
  page,
  browser,
}) => {
  await page.goto('/?library');
  await page.getByRole('main').getByRole('button', { name: 'Write a protocol' }).click();
  await button(page, /^1\. Always answer/).click();
  await button(page, 'Test').click();
  await expect(heading(page, 'A request was not answered')).toBeVisible();
  await expectAccessible(page);
  await button(page, 'Play it on the map').click();
  await expect(page.getByRole('region', { name: 'The cause' })).toBeHidden();
  await expect(control({ page }, 'play')).toBeVisible();
  await button(page, 'Reference').click();
  await write(
    page,
    'function onRequest(node, request) {\nconst version = node.apply(request, node.get(request.key));\nnode.put(version);\n',
  );
  await page.keyboard.type('node.rep');
  await page.getByRole('option', { name: /^reply/ }).click();
  await page.keyboard.type('(request, version); }');
  for (const key of ['Escape', 'Tab', 'Tab']) await page.keyboard.press(key);
  await expect(button(page, 'Test')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(heading(page, /Passed all [\d,]+ runs/)).toBeVisible(SEARCH);
  await expect(page.getByText(/Runs: 30 fixed and .* Only the clients’ answers/)).toBeVisible();
  await expect(page.getByText(/“Not linearizable” under the map is expected/)).toBeVisible();
  await button(page, 'Link to my solution').click();
  const link = await page.getByRole('textbox', { name: /^Link/ }).inputValue();

  await page.close();

  const teacher = await browser.newPage();
  await teacher.goto(link);
  await expect(heading(teacher, '1. Always answer')).toBeVisible();
  await expect(editor(teacher)).toContainText('node.reply(request, version)');
});

test('code that fails only the search shows its failing step, and can be handed in for an older task @prove', async ({
  page,
}) => {
  await page.goto('/?code=survive-a-crash');
  await write(
    page,
    DEVELOPMENT_BUGS.find(({ name }) => name === 'keeps its register in memory').source,
  );
  await button(page, 'Test').click();
  await expect(page.getByText('The fixed runs pass.')).toBeVisible(SEARCH);
  const failing = page.getByText('The verdict cites this step');
  await expect(failing).toBeInViewport();
  await page.locator('.cause-steps button').first().press('Enter');
  await expect(failing).toBeHidden();
  await button(page, 'Go to the step where it fails').press('Enter');
  await expect(heading(page, 'The cause')).toBeFocused();
  await expect(failing).toBeInViewport();
  await button(page, 'Link to my solution').click();
  const link = await page.getByRole('textbox', { name: /^Link/ }).inputValue();

  await gradeList(page, '?code=survive-a-crash', `Meera\t${link}`);
  await expect(page.getByRole('row', { name: 'Meera' })).toContainText(
    homework.verdicts.undecided + homework.reasons.failsFullTest,
    SEARCH,
  );
});

test('grading can be stopped, and continues from the grades that it has @prove', async ({
  page,
}) => {
  const names = ['Meera', 'Imran', 'Kabir', 'Asha', 'Ravi'];
  // Identical code would be tested only once.
  const rows = names.map((name) => {
    const run = withProtocol(runOf('cp'), `// ${name}\n${CHALLENGES[0].solution}`);
    return `${name}\thttps://example.org/#${fragmentOf(run, 0)}`;
  });
  await page.goto('/?homework');
  await button(page, 'Choose a ready one').click();
  await page.getByRole('button', { name: /^Always answer Write a protocol/ }).click();
  await expect(page.getByRole('textbox', { name: /^Link/ })).toHaveValue(
    /\?code=always-answer&search=1$/,
  );
  await page.getByLabel('Paste names and links').fill(rows.join('\n'));
  await button(page, 'Grade').click();
  // Pressed from within the page, since the other grades could arrive before a click from outside.
  const graded = await page.waitForFunction(
    (stop: HTMLElement) => {
      const { value } = stop.parentElement.querySelector('progress');
      if (value > 0) stop.click();
      return value;
    },
    await button(page, 'Stop').elementHandle(),
  );
  await expect(button(page, 'Continue')).toBeVisible();
  await expect(page.getByRole('rowheader')).toHaveCount(0);
  const countOnContinuing = await button(page, 'Continue').evaluate(
    (resume: HTMLElement) =>
      new Promise<number>((resolve) => {
        const buttons = resume.parentElement;
        new MutationObserver(() => {
          const bar = buttons.querySelector('progress');
          if (bar) resolve(bar.value);
        }).observe(buttons, { subtree: true, childList: true, attributes: true });
        resume.click();
      }),
  );
  expect(countOnContinuing).toBeGreaterThanOrEqual(await graded.jsonValue());
  await expect(page.getByRole('rowheader')).toHaveText(names, SEARCH);
  await expect(page.getByRole('row', { name: 'Passed every run' })).toHaveCount(names.length);
});

for (const name of sample(['gossip', 'primary-backup', 'abd'] as const, (one) => one === 'abd')) {
  test(`${name}.js in a link is shown first, and then has Node’s hash, also after a seek`, async ({
    page,
  }) => {
    const fragment = fragmentOf(withProtocol(runOf('cp'), example(name)), 4_000_000);
    const expected = await hashInNode(fragment, '4s');
    const hash = page.locator('.run-hash');
    await page.goto(`./#${fragment}`);
    await expect(editor(page)).toContainText(example(name).split('\n')[0]!);
    await expect(page.getByText('This code came with a link')).toBeVisible();
    await expect(hash).toHaveAttribute('value', /./);
    await expect(hash).not.toHaveAttribute('value', expected);
    await button(page, 'Run').click();
    await expect(hash).toHaveAttribute('value', expected);
    await page.getByRole('slider').press('Home');
    await expect(hash).toHaveAttribute('value', new RegExp(`^(?!${expected}).`));
    await page.getByRole('slider').press('End');
    await expect(hash).toHaveAttribute('value', expected);
  });
}

test('runaway code is named at its line, the page lives, and a reload keeps the code', async ({
  page,
}) => {
  await page.goto('/?code=converge');
  for (const [code, message] of Object.values(RUNAWAY).slice(0, sized(2, undefined))) {
    await write(page, runawaySource(code));
    await expect(page.getByRole('alert').filter({ hasText: 'Line' })).toBeHidden();
    await page.keyboard.press('ControlOrMeta+Enter');
    await expect(page.getByRole('alert').filter({ hasText: `Line 2: ${message}` })).toBeVisible();
    await expect(page.locator('.cm-line:has(.cm-lintRange-error)')).toContainText(code);
  }
  await page.reload();
  await expect(editor(page)).toContainText('// Runaway');
  await write(page, CHALLENGES[1].solution);
  await button(page, 'Run').click();
  await button(page, /^Asha: pay/).click();
  await expect(page.getByRole('region', { name: /Asha/ })).toContainText('Paid');
});

// CI covers this in test/tools/model/challenge/challenges.test.ts ("the proof’s read gets the same answer at the same time").
// CI covers this in test/e2e/code.spec.ts ("a student fails a challenge, solves it").
test('the last challenge ends with the proof, beside Raft too, and the editor can be left @prove', async ({
  page,
}) => {
  await page.goto('/?code=beat-cap');
  await button(page, 'Test').click();
  await expect(page.getByText('Your code gave up availability.')).toBeVisible();
  await expect(page.getByText('On the map: this code')).toBeVisible();
  await button(page, 'Play the second run').click();
  await expect(page.getByText('On the map: the second run')).toBeVisible();
  await write(page, CHALLENGES[1].solution);
  await button(page, 'Test').click();
  await expect(page.getByText('without Asha’s payment, Ravi got: ₹600.')).toBeVisible(SEARCH);
  await expect(page.getByRole('region', { name: 'The run on the map' })).toContainText(
    'Not linearizable',
  );
  await button(page, 'Beside Raft').click();
  await expect(editor(page)).toBeHidden();
  await activate({ page }, 'compare');
  await expect(editor(page)).toContainText('Last write wins');
  await button(page, 'Write a protocol').click();
  await expect(button(page, /^5\. Beat CAP/)).toContainText('Done');
  await page.getByRole('link', { name: 'Playground' }).click();
  await expect(page.getByRole('radio', { name: /^CP/ })).toBeChecked();
  await page.reload();
  await expect(page.getByRole('radio', { name: /^CP/ })).toBeChecked();
  await expect(editor(page)).toBeHidden();
});

test('a challenge can be failed and then solved from its hints on a phone, in Hindi @prove', async ({
  page,
}) => {
  await page.setViewportSize({ width: 360, height: 640 });
  await page.emulateMedia({ colorScheme: 'dark' });
  await presetLanguage(page, 'hi');
  await page.goto('/?code=converge');
  await button(page, 'टेस्ट').click();
  await expect(heading(page, 'converge नहीं हुए')).toBeInViewport();
  await button(page, 'वजह देखिए').click();
  await expect(page.locator('.cause-step')).toBeInViewport();
  await button(page, 'हिंट').click();
  await page.getByText('एक हल देखिए').click();
  await heading(page, 'नेटवर्क जुड़ने पर converge कीजिए').scrollIntoViewIfNeeded();
  // Half under the playback bar, it would count as too small a target.
  await button(page, 'वजह देखिए').evaluate((one) => one.scrollIntoView({ block: 'center' }));
  await expectAccessible(page);
  await button(page, 'एडिटर में डालिए').click();
  await expect(page.getByRole('textbox')).toBeInViewport();
  await button(page, 'टेस्ट').click();
  await expect(heading(page, /सभी [\d,]+ रन में पास/)).toBeInViewport(SEARCH);
});

// CI covers this in test/tools/code/workbench.test.ts ("a failure puts its run on the map at the failing step").
// CI covers this in test/tools/code/cause/cause.test.ts ("a line of the tested code follows an edit").
test('a stage of the Raft course draws its failure, leads to the line, and can be stopped @prove', async ({
  page,
}) => {
  await page.goto('/?code');
  await button(page, /^Stage 2: Replicate the log/).click();
  await expect(page.getByRole('link', { name: /Raft paper.*5\.3/ })).toBeVisible();
  await button(page, 'Test').click();
  const cause = page.getByRole('region', { name: 'The cause' });
  const step = cause.getByRole('button', { name: /receives from .* AppendEntries/ }).first();
  await expect(step).toBeVisible(SEARCH);
  await step.press('Enter');
  await expect(page.getByRole('table', { name: /^Logs/ }).getByRole('rowheader')).toHaveCount(5);
  await expect(page.locator('.map-sign').first()).toBeVisible();
  await cause.getByRole('button', { name: 'Previous', exact: true }).press('Enter');
  await expect(step).toHaveAttribute('aria-current', 'false');
  await cause.getByRole('button', { name: 'Next', exact: true }).press('Enter');
  await expect(step).toHaveAttribute('aria-current', 'step');
  await cause.getByText('The whole messages').press('Enter');
  await expect(cause.getByText('{ "type": "AppendEntries"')).toBeVisible();
  await expectAccessible(page);
  await cause
    .getByRole('button', { name: /^line \d+/ })
    .first()
    .press('Enter');
  await expect(editor(page)).toBeFocused();
  await expect(page.locator('.cm-activeLine')).toContainText('answer(true)');
  await write(page, CHALLENGES[6].solution);
  await button(page, 'Test').click();
  await expect(page.getByRole('progressbar', { name: /Runs so far: [1-9]/ })).toBeVisible(SEARCH);
  await button(page, 'Stop').click();
  await expect(page.getByRole('progressbar', { name: /Runs so far/ })).toBeHidden();
});
