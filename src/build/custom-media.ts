/**
 * Returns a PostCSS plugin that expands named breakpoints, such as `(--name)`, in `@media` rules.
 * The standard `@custom-media` is not enough: Lightning CSS limits it to one stylesheet, and
 * scripts cannot read it.
 */
export function customMediaPlugin(queries: Readonly<Record<string, string>>) {
  const media = (rule: { params: string }): void => {
    rule.params = rule.params.replaceAll(/\(--([\w-]+)\)/g, (use, name: string) => {
      const query = queries[name];
      if (query === undefined) throw new Error(`Unknown breakpoint ${use}`);
      // Reject a breakpoint that is combined with other conditions if its query contains a comma.
      // Expanding it would give `a, b and c`, in which `c` applies only to `b`.
      if (query.includes(',') && rule.params !== use) throw new Error(`${use} must stand alone`);
      return query;
    });
  };
  return { postcssPlugin: 'custom-media', AtRule: { media } };
}
