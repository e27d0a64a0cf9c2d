/** From a press on Run until the message about runaway code is painted. */
import { RUNAWAY, runawaySource } from '../../e2e/steps/runaway-code.ts';
import { timeNextClick } from '../playground.ts';
import type { BuiltPage } from '../page.ts';
import type { Figures } from '../rows.ts';

/** Each case gets a new page, so that none finds the interpreter already optimized. */
async function timeStop({ browser, url }: BuiltPage, body: string, message: string) {
  const page = await browser.newPage({ serviceWorkers: 'block' });
  await page.goto(new URL('?code=converge', url).href, { waitUntil: 'networkidle' });
  await page.getByRole('textbox').press('ControlOrMeta+a');
  await page.keyboard.insertText(runawaySource(body));
  await page.evaluate(timeNextClick('.code-column [role=alert]'));
  await page.getByRole('button', { name: 'Run', exact: true }).click();
  const ms = await page.evaluate<number>('window.opened');
  await page.getByRole('alert').filter({ hasText: message }).waitFor();
  await page.close();
  return Math.round(ms);
}

export async function measurePage(built: BuiltPage): Promise<Figures> {
  const times: Record<string, number> = {};
  for (const [name, [body, message]] of Object.entries(RUNAWAY))
    times[name] = await timeStop(built, body, message);
  return { stopMs: Math.max(...Object.values(times)) };
}
