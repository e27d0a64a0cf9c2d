const isContainer = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null;

/**
 * Returns a value equal to `now`, in which every part that equals the same part of `before` is that
 * earlier object. A message from the worker is a fresh copy, so without this step React would take
 * every part of it as changed. Both values must be plain data: arrays, objects and primitives.
 */
export function reuseUnchanged<T>(before: unknown, now: T): T {
  if (!isContainer(before) || !isContainer(now)) return now;
  const entries = Object.entries(now).map(
    ([name, part]) => [name, reuseUnchanged(before[name], part)] as const,
  );
  const isUnchanged =
    Array.isArray(before) === Array.isArray(now) &&
    Object.keys(before).length === entries.length &&
    entries.every(([name, part]) => name in before && before[name] === part);
  if (isUnchanged) return before as T;
  return (Array.isArray(now) ? entries.map(([, part]) => part) : Object.fromEntries(entries)) as T;
}
