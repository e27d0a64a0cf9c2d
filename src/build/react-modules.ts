/** Rewrites React's CommonJS production files as ES modules, line for line, so that the bundler can tree-shake them. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import type { Plugin } from 'vite';

/** Maps each import specifier to the name of its production file. */
const PRODUCTION: Readonly<Record<string, string>> = {
  react: 'react',
  'react/jsx-runtime': 'react-jsx-runtime',
  'react-dom': 'react-dom',
  'react-dom/client': 'react-dom-client',
};

function fileOf(imported: string, name: string): string {
  const folder = dirname(createRequire(import.meta.url).resolve(imported));
  return join(folder, 'cjs', `${name}.production.js`).replaceAll('\\', '/');
}

/** Converts a React CommonJS file to ESM. Throws on an unrecognised use of `exports` or `require`. */
export function asModule(script: string): string {
  const imports: string[] = [];
  const names = new Set<string>();
  const body = script
    .replaceAll(/(\w+) = require\("([\w-]+)"\)/g, (_, name: string, from: string) => {
      imports.push(`import ${from in PRODUCTION ? `* as ${name}` : name} from '${from}';`);
      return `$${name}`;
    })
    .replaceAll(/^exports\.(\w+) =/gm, (_, name: string) => {
      names.add(name);
      return `var $$${name} =`;
    });
  const left = /\b(?:exports\.|module\.exports|require\().*/.exec(body);
  if (left) throw new Error(`not understood as a module: ${left[0]}`);
  const exported = [...names].map((name) => `$$${name} as ${name}`);
  return `${imports.join('')}${body}\nexport { ${exported.join(', ')} };\n`;
}

export function reactModules(): Plugin {
  const files = new Map(Object.entries(PRODUCTION).map(([id, name]) => [id, fileOf(id, name)]));
  return {
    name: 'react-modules',
    enforce: 'pre',
    apply: () => process.env['NODE_ENV'] === 'production',
    resolveId: { filter: { id: /^react/ }, handler: (id) => files.get(id) },
    load: {
      filter: { id: /\/cjs\/react[\w-]*\.production\.js$/ },
      // zustand uses React's default import, so provide a default export.
      handler: (id) =>
        `${asModule(readFileSync(id, 'utf8'))}export * as default from ${JSON.stringify(id)};`,
    },
  };
}
