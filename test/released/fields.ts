/** Lists the fields of a JSON value as `path: type`. The items of an array share one path. */
export function fieldsOf(value: unknown, path = ''): string[] {
  // A field that is null, or an empty list, shows its name but not the type that it may hold.
  if (value === null) return [path];
  if (typeof value !== 'object') return [path, `${path}: ${typeof value}`];
  const inner = Object.entries(value).flatMap(([name, item]) =>
    fieldsOf(item, Array.isArray(value) ? `${path}[]` : `${path}.${name}`),
  );
  return [...new Set([path, ...inner])];
}
