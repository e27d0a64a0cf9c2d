export type DeepPartialMessages<T> = T extends string | ((...p: never[]) => unknown)
  ? T
  : { readonly [K in keyof T]?: DeepPartialMessages<T[K]> };

type Tree = Readonly<Record<string, unknown>>;
const isTree = (value: unknown): value is Tree => typeof value === 'object' && value !== null;

/** Returns a copy of `all` with the entries of `some` merged into it, at any depth. */
export function withOverrides<T extends object>(all: T, some: object): T {
  const own = Object.entries(some).map(([key, value]: [string, unknown]) => {
    const before = (all as Tree)[key];
    return [key, isTree(before) && isTree(value) ? withOverrides(before, value) : value];
  });
  return { ...all, ...(Object.fromEntries(own) as Partial<T>) };
}
