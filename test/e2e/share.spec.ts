import type { Page } from '@playwright/test';
import { encodeLink } from '../../src/formats/link/link.ts';
import { openRun, runOf } from './run-by-link.ts';
import { expect, test } from './steps/test.ts';
import { download } from './steps/elements.ts';

const saved = (page: Page, name: string) => download(page.getByRole('button', { name }));

test('the exported map image is self-contained, with explicit sizes, fonts and colours @prove', async ({
  page,
  context,
}) => {
  await openRun(page, runOf('ap'), 3_600_000);
  const caption = await page.locator('.caption').innerText();
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByText('Pictures, numbers, files').click();
  const svg = (await saved(page, 'Save as SVG')).toString('utf8');
  const png = await saved(page, 'Save as PNG');

  const elsewhere = await context.newPage();
  const requests: string[] = [];
  elsewhere.on('request', (request) => requests.push(request.url()));
  const picture = await elsewhere.evaluate(async (markup) => {
    const parsed = new DOMParser().parseFromString(markup, 'image/svg+xml');
    const root = document.adoptNode(parsed.documentElement) as unknown as SVGSVGElement;
    document.body.style.margin = '0';
    document.body.append(root);
    await Promise.all([...document.fonts].map((face) => face.load()));
    const all = [...root.querySelectorAll('*')];
    const attributes = all.flatMap((element) => [...element.attributes]);
    const references = attributes.flatMap(({ name, value }) =>
      /href|src/.test(name)
        ? [value]
        : Array.from(value.matchAll(/url\(([^)]*)\)/g), ([, id]) => id!),
    );
    return {
      root: root.localName,
      width: Number(root.getAttribute('width')),
      height: Number(root.getAttribute('height')),
      viewBox: root.getAttribute('viewBox'),
      kinds: [...new Set(all.map(({ localName }) => localName))],
      broken: references.filter((id) => !id.startsWith('#') || !root.querySelector(id)),
      // Stylesheet contents, apart from embedded fonts.
      sheets: [...root.querySelectorAll('style')].map(({ textContent }) =>
        textContent.replaceAll(/@font-face\{[^{}]*;src:url\(data:[^{}]*\)\}/g, ''),
      ),
      styled: attributes.filter(({ name }) => name === 'class' || name === 'style').length,
      texts: [...root.querySelectorAll('text')].map((text) => {
        const { left, right, top, bottom } = text.getBoundingClientRect();
        const { fontSize, fill } = getComputedStyle(text);
        const strings = text.textContent;
        return { text: strings, size: parseFloat(fontSize), fill, left, right, top, bottom };
      }),
    };
  }, svg);
  expect(picture.root).toBe('svg');
  expect(picture.width).toBeGreaterThan(500);
  expect(picture.height).toBeGreaterThan(picture.width / 2);
  expect(picture.viewBox).toBe(`0 0 ${picture.width} ${picture.height}`);
  expect(picture.kinds).not.toEqual(
    expect.arrayContaining([expect.stringMatching(/image|foreignObject|script/)]),
  );
  expect(picture.sheets.join('')).toBe('');
  expect(picture.broken).toEqual([]);
  expect(picture.styled).toBe(0);
  expect(requests).toEqual([]);
  const said = picture.texts.map(({ text }) => text).join(' ');
  for (const words of ['Nariman Point', 'Worli', 'Asha: ₹', 'AP · 3.6\u00a0s']) {
    expect(said).toContain(words);
  }
  expect(said).toContain(caption.split('\n')[0]);
  for (const text of picture.texts) {
    expect(text.size, text.text).toBeGreaterThanOrEqual(10);
    expect(text.fill, text.text).toMatch(/^rgb/);
    expect(text.left, text.text).toBeGreaterThanOrEqual(0);
    expect(text.right, text.text).toBeLessThanOrEqual(picture.width);
    expect(text.bottom, text.text).toBeLessThanOrEqual(picture.height);
  }

  // The PNG must be at least 1920 px wide and contain the yellow of the five replicas' value labels.
  const pixels = await elsewhere.evaluate(async (data) => {
    const image = new Image();
    image.src = `data:image/png;base64,${data}`;
    await image.decode();
    const canvas = document.createElement('canvas');
    [canvas.width, canvas.height] = [image.width, image.height];
    const context2d = canvas.getContext('2d')!;
    context2d.drawImage(image, 0, 0);
    const { data: bytes } = context2d.getImageData(0, 0, canvas.width, canvas.height);
    let yellow = 0;
    for (let i = 0; i < bytes.length; i += 4) {
      if (bytes[i] === 255 && bytes[i + 1] === 210 && bytes[i + 2] === 30) yellow++;
    }
    return { width: image.width, height: image.height, yellow };
  }, png.toString('base64'));
  expect(pixels.width).toBeGreaterThanOrEqual(1920);
  expect(pixels.height / pixels.width).toBeCloseTo(picture.height / picture.width, 2);
  expect(pixels.yellow).toBeGreaterThan(5000);
});

test('the exported map image is valid even if the run’s title has characters that XML forbids @prove', async ({
  page,
}) => {
  const title = 'Bell\u0007tab\u000b<रात> & 🌧\uffff';
  const link = encodeLink({ run: runOf('ap'), playhead: 3_600_000, title });
  await page.goto(`/#${link.ok && link.value}`);
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByText('Pictures, numbers, files').click();
  const svg = (await saved(page, 'Save as SVG')).toString('utf8');
  const elsewhere = await page.context().newPage();
  const read = await elsewhere.evaluate((markup) => {
    const parsed = new DOMParser().parseFromString(markup, 'image/svg+xml');
    return (parsed.querySelector('parsererror') ?? parsed.querySelector('title'))?.textContent;
  }, svg);
  expect(read).toBe('Bell tab <रात> & 🌧 ');
  expect((await saved(page, 'Save as PNG')).length).toBeGreaterThan(10_000);
});

test('an image exported from a comparison contains the maps of all compared runs @prove', async ({
  page,
}) => {
  await openRun(page, runOf('ap'), 3_600_000);
  await page.getByRole('button', { name: 'Side by side' }).click();
  await expect(page.locator('.lane .map-stage')).toHaveCount(3);
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByText('Pictures, numbers, files').click();
  const svg = (await saved(page, 'Save as SVG')).toString('utf8');
  const texts = Array.from(svg.matchAll(/<text[^>]*>([^<]*)</g), ([, text]) => text!);
  for (const heading of ['1. AP', '2. CP', '3. Tunable']) {
    expect(texts.filter((text) => text.startsWith(heading))).toHaveLength(1);
  }
  expect(texts.filter((text) => text === 'Vashi')).toHaveLength(3);
});

test('the app, embedded in an iframe, fits widths from 360 to 1000 px and links to the full page', async ({
  page,
  context,
}) => {
  await openRun(page, runOf('ap'), 3_600_000);
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByRole('textbox', { name: 'Title, if you like' }).fill('Two "truths" & one wallet');
  await page.getByRole('radio', { name: 'only play and compare' }).check();
  await page.getByText('Put it into a web page').click();
  const html = await page.getByRole('textbox', { name: 'HTML' }).inputValue();

  const blog = await context.newPage();
  await blog.setViewportSize({ width: 1000, height: 900 });
  await blog.setContent(`<main style="margin: 0 auto">${html}</main>`);
  const frame = blog.frameLocator('iframe[title=\'Two "truths" & one wallet\']');
  const banner = frame.getByRole('complementary', { name: 'This link' });
  await expect(banner).toContainText('Two "truths" & one wallet');
  await expect(frame.getByRole('region', { name: 'Live metrics' })).toContainText('₹700 was paid');
  for (const width of [1000, 700, 360]) {
    await blog.locator('main').evaluate((main, wide) => {
      main.style.width = `${wide}px`;
    }, width);
    await expect(frame.getByRole('button', { name: 'Play', exact: true })).toBeInViewport();
    const over = () =>
      frame.locator('html').evaluate((root) => root.scrollWidth - root.clientWidth);
    await expect.poll(over).toBe(0);
  }
  await expect(frame.locator('[aria-live]').first()).toBeAttached();
  const whole = context.waitForEvent('page');
  await banner.getByRole('link', { name: 'Open the whole page' }).click();
  const opened = await whole;
  await expect(opened.locator('main.stage')).toHaveAttribute('data-step', 'free');
  expect(opened.url()).toMatch(/\/#1\./);
  await expect(opened.getByRole('complementary')).toContainText('Two "truths" & one wallet');
});
