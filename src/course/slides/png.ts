import type { Slide } from './capture.ts';
import { svgTag } from './svg/markup.ts';
import { waitUntil } from './wait.ts';

const HEIGHT = 720;
const DENSITY = 2;
/** The largest canvas width and area that browsers accept. */
const MAX_CANVAS = { width: 16_384, pixels: 16_000_000 };
const CELL = 40;

export const svgDataUrl = (svg: string): string =>
  `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`;

function contextOf(width: number, height: number): CanvasRenderingContext2D {
  const canvas = Object.assign(document.createElement('canvas'), { width, height });
  return canvas.getContext('2d', { willReadFrequently: true })!;
}

/**
 * Loads a slide as an image, and waits until its embedded fonts are ready.
 *
 * `decode()` resolves before the fonts have loaded, and no event reports when they do. Until then,
 * text in those fonts is invisible. So this function draws one letter from each font file in a
 * strip below the slide. It then polls the strip until every letter is visible.
 */
async function imageWithFonts(
  { svg, width }: Slide,
  signal: AbortSignal,
): Promise<HTMLImageElement> {
  const letters = ['a', '₹', ...(/\p{Script=Devanagari}/u.test(svg) ? ['अ'] : [])];
  const font = { 'font-family': getComputedStyle(document.body).fontFamily, 'font-size': CELL / 2 };
  const strip = letters.map((letter, i) =>
    svgTag('text', { x: (i + 0.25) * CELL, y: HEIGHT + 0.75 * CELL, ...font }, letter),
  );
  const frame = { xmlns: 'http://www.w3.org/2000/svg', width, height: HEIGHT + CELL };
  const image = new Image();
  image.src = svgDataUrl(svgTag('svg', frame, svg + strip.join('')));
  await image.decode();
  const probe = contextOf(letters.length * CELL, CELL);
  await waitUntil(() => {
    // Shift the image up, so that the strip of test letters below the slide lands on the `probe`
    // canvas. Shift by an extra 4 px, so that the slide's lower edge is not mistaken for a letter.
    probe.drawImage(image, 0, -HEIGHT - 4);
    return letters.every((_, i) => probe.getImageData(i * CELL, 0, CELL, CELL).data.some(Boolean));
  }, signal);
  return image;
}

export async function renderSlideToPng(slide: Slide, signal: AbortSignal): Promise<Blob> {
  const image = await imageWithFonts(slide, signal);
  const { width } = slide;
  const density = Math.min(
    DENSITY,
    MAX_CANVAS.width / width,
    Math.sqrt(MAX_CANVAS.pixels / (width * HEIGHT)),
  );
  const context = contextOf(width * density, HEIGHT * density);
  context.drawImage(image, 0, 0, image.width * density, image.height * density);
  return new Promise((resolve, reject) => {
    context.canvas.toBlob((blob) => (blob ? resolve(blob) : reject(new Error('no PNG'))));
  });
}
