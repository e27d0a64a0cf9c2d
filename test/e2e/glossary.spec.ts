import { en as says } from '../../src/course/learn/glossary/text/en.ts';
import { expectAccessible } from './steps/axe.ts';
import { expect, test } from './steps/test.ts';

test.use({ savesData: true });

test('a glossary term opens its entry, from which an example run can be opened @prove', async ({
  page,
}) => {
  await page.goto('/?glossary=quorum');
  const panel = page.getByRole('main', { name: 'Glossary' });
  await expect(page).toHaveURL(/\?glossary=quorum#1\./);
  await page.reload();
  const link = panel.getByRole('link', { name: 'partition', exact: true });
  await expect(link).toHaveCSS('text-decoration-style', 'dotted');
  await link.focus();
  await expectAccessible(page);

  await page.keyboard.press('Enter');
  const entry = page.getByRole('dialog', { name: /^Network partition/ });
  await expect(entry).toBeVisible();
  await expectAccessible(page);
  await page.goBack();
  await expect(entry).toHaveCount(0);
  await expect(link).toBeFocused();

  await page.keyboard.press('Enter');
  await entry.getByRole('button', { name: says.show }).click();
  await expect(page.getByText(says.entries.partition[2]!)).toBeVisible();
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await expect(page.locator('p.caption')).toContainText(/Network partition/);
  await page.goBack();
  await expect(panel).toBeVisible();
  await expect(page).toHaveURL(/\?glossary=quorum#/);
});
