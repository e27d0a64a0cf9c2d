import { parseSync } from 'vite';
import { expect, test } from 'vitest';
import { SOURCE_FILES } from './texts.ts';

/** Words that no name may contain, each with the term to use. */
const BANNED_WORDS = new Map([
  ['tongue', 'language, textContext'],
  ['says', 'text'],
  ['told', 'reply'],
  ['deed', 'action'],
  ['deeds', 'actions'],
  ['hands', 'interventions'],
  ['woven', 'diagram'],
  ['workshop', 'lazyCode'],
  ['theatre', 'session'],
]);

/** Words that are clear in a compound, such as `waitingRoom`, but not as a whole name. */
const BANNED_NAMES = new Map([
  ['kept', 'valueKind, retained'],
  ['slice', 'summary'],
  ['rule', 'mode, invariant'],
  ['room', 'isPresenterView, availableWidth'],
  ['copies', 'replicas, replicaCount'],
  ['promise', 'property'],
  ['happening', 'event'],
  ['fate', 'outcome, status'],
  ['look', 'seek, read'],
]);

/** Files in which a word is the field's own term: a rule of a policy, Tendermint or CSS; a slice of a list. */
const STANDARD_SENSES = new Map([
  [
    'rule',
    /polic(y|ies)|(guarantees|consensus|service-hosts|new-intervention|custom-media|font)\.ts$/,
  ],
  ['slice', /journal\.ts$/],
  ['handsOff', /big-billion-days/],
]);

interface Node {
  readonly type?: string;
  readonly name?: string;
  readonly id?: Node | null;
  readonly key?: Node;
  readonly params?: readonly Node[];
  readonly [child: string]: unknown;
}

const MEMBER = /^TS(Property|Method)Signature$|(Property|Method)Definition$/;

/** The names that a pattern chooses. A shorthand such as `{ fate }` only repeats a field's name. */
function boundNames(pattern: Node | null | undefined): string[] {
  if (!pattern || pattern['shorthand']) return [];
  if (pattern.type === 'Identifier') return [pattern.name!];
  return ['properties', 'elements', 'value', 'left', 'argument']
    .flatMap((child) => pattern[child] as Node[])
    .flatMap(boundNames);
}

/** Lists the declarations with a banned name, as `Owner.member` or as the bare name. */
function unclearNames(file: string, code: string): { name: string; use: string }[] {
  const found: { name: string; use: string }[] = [];
  const check = (name: string, qualified: string): void => {
    if (STANDARD_SENSES.get(name)?.test(file)) return;
    const words = name.split(/_|(?<=[a-z])(?=[A-Z])/);
    const use =
      BANNED_NAMES.get(name) ??
      words.map((word) => BANNED_WORDS.get(word.toLowerCase())).find(Boolean);
    if (use) found.push({ name: qualified, use });
  };
  const visit = (value: unknown, owner: string | undefined): void => {
    if (typeof value !== 'object' || value === null) return;
    const node = value as Node;
    if (node.key?.name && MEMBER.test(node.type!))
      check(node.key.name, `${owner}.${node.key.name}`);
    for (const name of boundNames(node.id)) check(name, name);
    node.params?.flatMap(boundNames).forEach((name) => check(name, name));
    for (const child of Object.values(node)) visit(child, owner ?? node.id?.name);
  };
  visit(parseSync(file, code).program, undefined);
  return found;
}

test('no declaration has a name that needs a translation', () => {
  const suspect = new RegExp([...BANNED_WORDS.keys(), ...BANNED_NAMES.keys()].join('|'), 'i');
  const found = SOURCE_FILES.filter(([, code]) => suspect.test(code)).flatMap(([file, code]) =>
    unclearNames(file, code).map((finding) => ({ file, ...finding })),
  );
  expect(found.map(({ file, name, use }) => `${file}: ${name} → ${use}`)).toEqual([]);
}, 60_000);

test.each([
  ['interface Screen { room: boolean }', ['Screen.room']],
  ['function Row(props: { says: Text }) {}', ['Row.says']],
  ['class Session { toldAt = 0; look() {} }', ['Session.toldAt', 'Session.look']],
  ['const f = (tongue = en, ...deeds) => {};', ['tongue', 'deeds']],
  ['const { summary: slice, modes: [, rule] } = state;', ['slice', 'rule']],
  ['const MAX_HANDS = 3;', ['MAX_HANDS']],
  ['const { fate } = flight, waitingRoom = list.slice(1), handshake = "says";', []],
])('the check of names reads fields, props, methods and locals: %s', (code, names) => {
  expect(unclearNames('planted.tsx', code).map(({ name }) => name)).toEqual(names);
});
