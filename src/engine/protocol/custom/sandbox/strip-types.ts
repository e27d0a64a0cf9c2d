import { transform } from 'sucrase';

/**
 * Converts TypeScript to JavaScript without changing line numbers. Throws if the source is not
 * valid TypeScript.
 */
export function stripTypes(source: string): string {
  const { code } = transform(source, {
    transforms: ['typescript'],
    disableESTransforms: true,
    keepUnusedImports: true,
  });
  // An enum is compiled to a `var`, which the sandbox forbids at the top level, so turn it into a
  // `const`.
  return code.replaceAll(/\bvar (\w+);(?= \(function \(\1\))/g, 'const $1 = {};');
}
