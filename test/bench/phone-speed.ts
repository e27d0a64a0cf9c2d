/**
 * Finds the slowdown at which this machine is as fast as a low-tier phone, as Chrome's DevTools calibrate theirs. Speed
 * is Lighthouse's BenchmarkIndex: the mean of two rates, each in tens a second. One is of building a string of 10,000
 * characters, and the other of copying an array of 100,000 integers.
 */
import type { Browser } from 'playwright';
import { median } from './timing.ts';

export const LOW_TIER_INDEX = 264;
const TOLERANCE = 10;
const BISECTIONS_MAX = 8;
const SAMPLES = 3;

const MEASURE_INDEX = `(() => {
  const tensPerSecond = (tenTimes) => {
    const began = Date.now();
    let tens = 0;
    for (; Date.now() - began < 250; tens++) tenTimes();
    return (1000 * tens) / (Date.now() - began);
  };
  const building = tensPerSecond(() => {
    for (let round = 0; round < 10; round++) {
      let text = '';
      for (let length = 0; length < 10000; length++) text += 'a';
      self.built = text;
    }
  });
  const arrays = [[], []];
  for (let at = 0; at < 100000; at++) for (const array of arrays) array.push(at);
  const copying = tensPerSecond(() => {
    for (let round = 0; round < 10; round++) {
      const [from, to] = arrays.reverse();
      for (let at = 0; at < from.length; at++) to[at] = from[at];
    }
  });
  return (building + copying) / 2;
})()`;

const MEASURE_IN_WORKER = `new Promise((resolve) => {
  const source = new Blob([${JSON.stringify(`postMessage(${MEASURE_INDEX}); close();`)}]);
  new Worker(URL.createObjectURL(source)).onmessage = ({ data }) => resolve(data);
})`;

interface PhoneSpeed {
  /** The argument of `Emulation.setCPUThrottlingRate`. */
  readonly rate: number;
  /** The index of the page's thread at that rate. */
  readonly index: number;
  /** The index of a worker at that rate, which shows whether the slowdown reaches it. */
  readonly workerIndex: number;
  readonly unslowedIndex: number;
}

/** Bisects the rate until `indexAt` is near the low tier's. A machine that is slower than that keeps the rate 1. */
export async function bisectRate(indexAt: (rate: number) => Promise<number>) {
  const unslowedIndex = await indexAt(1);
  let low = 1;
  let high = (1.5 * unslowedIndex) / LOW_TIER_INDEX;
  let found = { rate: 1, index: unslowedIndex };
  const offBy = ({ index }: typeof found) => Math.abs(index - LOW_TIER_INDEX);
  if (unslowedIndex <= LOW_TIER_INDEX) return { ...found, unslowedIndex };
  for (let step = 0; step < BISECTIONS_MAX; step++) {
    // Chromium takes the rate in hundredths.
    const rate = Math.round(50 * (low + high)) / 100;
    const tried = { rate, index: await indexAt(rate) };
    if (offBy(tried) < offBy(found)) found = tried;
    if (offBy(found) < TOLERANCE) break;
    if (tried.index > LOW_TIER_INDEX) low = rate;
    else high = rate;
  }
  return { ...found, unslowedIndex };
}

export async function calibratePhone(browser: Browser): Promise<PhoneSpeed> {
  const page = await browser.newPage();
  const session = await page.context().newCDPSession(page);
  const measure = async (expression: string, rate: number): Promise<number> => {
    await session.send('Emulation.setCPUThrottlingRate', { rate });
    const samples: number[] = [];
    while (samples.length < SAMPLES) samples.push(await page.evaluate<number>(expression));
    return Math.round(median(samples));
  };
  const found = await bisectRate((rate) => measure(MEASURE_INDEX, rate));
  const workerIndex = await measure(MEASURE_IN_WORKER, found.rate);
  await page.close();
  return { ...found, workerIndex };
}
