import { expect, test } from 'vitest';
import { LOW_TIER_INDEX, bisectRate } from './phone-speed.ts';

test.each([400, 1500, 4200])(
  'a machine with the index %i is slowed to a low-tier phone, although its index is not inverse to the rate',
  async (own) => {
    const indexAt = (rate: number) => own / rate ** 0.9;
    const found = await bisectRate(async (rate) => indexAt(rate));
    expect(Math.abs(indexAt(found.rate) - LOW_TIER_INDEX)).toBeLessThan(10);
    expect(found).toMatchObject({ index: indexAt(found.rate), unslowedIndex: own });
  },
);

test('a machine that is slower than the phone is not slowed, and gives its own index', async () => {
  expect(await bisectRate(async (rate) => 200 / rate)).toMatchObject({ rate: 1, index: 200 });
});
