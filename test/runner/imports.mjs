/** Finds what depends on a file: by an import, or by naming its path, as a worker's URL or a test's comment does. */
import { posix } from 'node:path';

const STATEMENT = /^(import|export) (type )?(\{[^}]*\}|[^;'\n]*) from '(\.[^']+)';/gm;
const PATH = /(?<![\w./-])(?:\.\.?|src|test|public)\/(?:[\w./*-]|\$?\{[\w,.-]+\})+(?<!\.)/g;

const isCode = (file) => /\.(tsx?|m?js|css|html)$/.test(file);

/** The pairs `[name, alias]` between braces, or null for a whole module. */
const namesIn = (clause) =>
  clause.startsWith('{')
    ? Array.from(clause.matchAll(/(\w+)(?: as (\w+))?/g), ([, name, alias]) => [
        name,
        alias ?? name,
      ])
    : null;

/** The files at a path, which may be a glob or a template. */
function filesAt(from, written, files) {
  const path = written.startsWith('.') ? posix.join(posix.dirname(from), written) : written;
  if (!/[*{]/.test(path)) return [path];
  const pattern = path
    .replaceAll('.', '\\.')
    .replaceAll(/\*\*\/|\*|\$\{.*?\}/g, (wild) => (wild === '**/' ? '(.+/)?' : '[^/]*'))
    .replaceAll(/\{(.*?)\}/g, (_, choices) => `(${choices.replaceAll(',', '|')})`);
  const matcher = new RegExp(`^${pattern}$`);
  return files.filter((file) => matcher.test(file));
}

function moduleOf(file, text, files) {
  const statements = [...text.matchAll(STATEMENT)]
    .filter(([, , isType]) => !isType)
    .map(([, verb, , clause, path]) => ({
      isExport: verb === 'export',
      names: namesIn(clause),
      target: posix.join(posix.dirname(file), path),
    }));
  const named = (text.replaceAll(STATEMENT, '').match(PATH) ?? [])
    .flatMap((path) => filesAt(file, path, files))
    .map((target) => ({ names: null, target }));
  return {
    uses: [...statements.filter(({ isExport }) => !isExport), ...named],
    passesOn: statements.filter(({ isExport }) => isExport),
  };
}

/** For each file, those that use it directly. A name that a module only passes on leads to where it is defined. */
export function usersByFile({ files, read }) {
  const modules = new Map(
    files.filter(isCode).map((file) => [file, moduleOf(file, read(file), files)]),
  );
  const sourcesOf = (file, wanted) => [
    file,
    ...(modules.get(file)?.passesOn ?? []).flatMap(({ names, target }) => {
      if (names === null) return sourcesOf(target, wanted);
      const own = names.filter(([, alias]) => wanted?.some(([name]) => name === alias) ?? true);
      return own.length > 0 ? sourcesOf(target, own) : [];
    }),
  ];
  const users = new Map();
  for (const [file, { uses }] of modules)
    for (const source of uses.flatMap(({ target, names }) => sourcesOf(target, names)))
      users.set(source, (users.get(source) ?? new Set()).add(file));
  return users;
}

/** The changed files and all that depend on them, each with its distance. `follows` can leave out a dependency. */
export function dependents(changed, users, follows = (_user, _source) => true) {
  const distances = new Map(changed.map((file) => [file, 0]));
  for (const [file, distance] of distances)
    for (const user of users.get(file) ?? [])
      if (!distances.has(user) && follows(user, file)) distances.set(user, distance + 1);
  return distances;
}
