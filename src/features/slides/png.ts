import { until } from './wait.ts';

const PNG_WIDTH = 2560;
const PROBE_WIDTH = 320;

export const svgUrl = (svg: string): string =>
  `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`;

async function imageOf(svg: string): Promise<HTMLImageElement> {
  const image = new Image();
  image.src = svgUrl(svg);
  await image.decode();
  return image;
}

function canvasOf(image: HTMLImageElement, width: number): HTMLCanvasElement {
  const canvas = document.createElement('canvas');
  canvas.width = width;
  canvas.height = (width * image.height) / image.width;
  canvas.getContext('2d')!.drawImage(image, 0, 0, canvas.width, canvas.height);
  return canvas;
}

export async function pngOf(svg: string, signal: AbortSignal): Promise<Blob> {
  const image = await imageOf(svg);
  // An image can be decoded before its embedded fonts are, and until then its text is invisible.
  const textless = await imageOf(svg.replace('</title>', '$&<style>text{display:none}</style>'));
  const blank = canvasOf(textless, PROBE_WIDTH).toDataURL();
  await until(() => canvasOf(image, PROBE_WIDTH).toDataURL() !== blank, signal);
  return new Promise((resolve, reject) => {
    canvasOf(image, PNG_WIDTH).toBlob((blob) =>
      blob ? resolve(blob) : reject(new Error('no PNG')),
    );
  });
}
