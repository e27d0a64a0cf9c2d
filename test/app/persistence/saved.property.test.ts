// @everyday
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  DEFAULT_PREFERENCES,
  readPreferences,
  writePreferences,
} from '../../../src/app/persistence/saved.ts';
import type { SavedPreferences } from '../../../src/app/persistence/saved.ts';
import { forAll } from '../../for-all.ts';
import { BLOCKED_STORAGE, fakeStorage } from '../../ports/storage.ts';

const memory = (text: string) => fakeStorage(new Map([['cap-local', text]]));

test('saved preferences round-trip through storage', async () => {
  const saved: fc.Arbitrary<SavedPreferences> = fc.record({
    language: fc.constantFrom('en', 'hi-Latn', 'hi'),
    theme: fc.constantFrom('system', 'light', 'dark'),
    sound: fc.boolean(),
    singleKeys: fc.boolean(),
    showOtherMode: fc.boolean(),
    showWrites: fc.boolean(),
    openingSeen: fc.boolean(),
    speed: fc.constantFrom(null, 1 / 25, 1 / 4, 1, 10, 100),
    runId: fc.nat(),
    fragment: fc.option(fc.string(), { nil: null }),
    playhead: fc.nat(),
  });
  await forAll(saved, (value) => {
    const storage = fakeStorage();
    writePreferences(storage, value);
    expect(readPreferences(storage)).toEqual(value);
  });
});

test('corrupt or unavailable storage gives the default preferences', async () => {
  expect(readPreferences(BLOCKED_STORAGE)).toEqual(DEFAULT_PREFERENCES);
  expect(() => writePreferences(BLOCKED_STORAGE, DEFAULT_PREFERENCES)).not.toThrow();
  expect(readPreferences(fakeStorage())).toEqual(DEFAULT_PREFERENCES);
  expect(readPreferences(memory('x'.repeat(1e6)))).toEqual(DEFAULT_PREFERENCES);
  await forAll(fc.oneof(fc.string(), fc.json()), (text) => {
    const read = readPreferences(memory(text));
    expect(['en', 'hi-Latn', 'hi']).toContain(read.language);
    expect(typeof read.sound).toBe('boolean');
    expect(read.fragment === null || typeof read.fragment === 'string').toBe(true);
  });
});

test('an invalid saved field falls back to its default without affecting the others', () => {
  const odd = { theme: 7, sound: 'yes', speed: 1e9 };
  const text = JSON.stringify({ language: 'hi', ...odd, openingSeen: true });
  expect(readPreferences(memory(text))).toEqual({
    ...DEFAULT_PREFERENCES,
    language: 'hi',
    openingSeen: true,
  });
});
