import type { ListableStorage } from '../../src/app/state/storage.ts';

/** Web Storage in `entries`, with room for this many characters. */
export const fakeStorage = (
  entries = new Map<string, string>(),
  room = Infinity,
): ListableStorage => ({
  get length() {
    return entries.size;
  },
  key: (index) => [...entries.keys()][index] ?? null,
  removeItem: (key) => void entries.delete(key),
  getItem: (key) => entries.get(key) ?? null,
  setItem: (key, value) => {
    const others = [...entries].filter(([other]) => other !== key);
    if (others.reduce((used, [, text]) => used + text.length, value.length) > room)
      throw new DOMException('full', 'QuotaExceededError');
    entries.set(key, value);
  },
});

function refuse(): never {
  throw new DOMException('blocked', 'SecurityError');
}

/** Storage in a browser that blocks it. */
export const BLOCKED_STORAGE = { getItem: refuse, setItem: refuse };
