/**
 * Generates mutants of a source file, each changing one operator, condition, early return or constant. A mutant's name
 * has no line number, so that its entry in survivors.json stays valid after edits.
 */
import { parseAst } from 'vite';

const OPERATORS = {
  '<': '<=',
  '<=': '<',
  '>': '>=',
  '>=': '>',
  '===': '!==',
  '!==': '===',
  '+': '-',
  '-': '+',
  '*': '/',
  '/': '*',
  '%': '*',
  '+=': '-=',
  '-=': '+=',
  '++': '--',
  '--': '++',
  '&&': '||',
  '||': '&&',
};
const LEAVES = new Set(['ReturnStatement', 'ContinueStatement', 'BreakStatement']);
const NAME_LENGTH = 90;
const NEVER = -1;

function mutant(code, { start, end }, changed, change) {
  return { start, end, changed, change: `${shortened(code.slice(start, end))} ${change}` };
}

function shortened(text) {
  const line = text.replace(/\s+/g, ' ');
  const half = NAME_LENGTH / 2;
  return line.length <= NAME_LENGTH ? line : `${line.slice(0, half)} ... ${line.slice(-half)}`;
}

function withOtherOperator(code, node) {
  const other = OPERATORS[node.operator];
  const between = node.left?.end ?? (node.prefix ? node.start : node.argument.end);
  const at = code.indexOf(node.operator, between);
  const changed =
    code.slice(node.start, at) + other + code.slice(at + node.operator.length, node.end);
  return mutant(code, node, changed, `has ${other}`);
}

const joinsText = ({ operator, left, right }) =>
  operator === '+' &&
  [left, right].some((side) => side.type === 'TemplateLiteral' || typeof side.value === 'string');

function ofExpression(code, node) {
  switch (node.type) {
    case 'BinaryExpression':
    case 'LogicalExpression':
    case 'AssignmentExpression':
    case 'UpdateExpression':
      if (!OPERATORS[node.operator] || joinsText(node)) return [];
      return [withOtherOperator(code, node)];
    case 'UnaryExpression':
      if (node.operator !== '!') return [];
      return [mutant(code, node, code.slice(node.argument.start, node.argument.end), 'without !')];
    case 'Literal':
      if (typeof node.value === 'boolean') return [mutant(code, node, `${!node.value}`, 'flipped')];
      if (typeof node.value === 'number') return [mutant(code, node, `${node.value + 1}`, '+ 1')];
  }
  return [];
}

/**
 * Returns mutants of a condition: its negation, and `false` if it guards an early exit. Binary, logical and unary
 * expressions are not negated, as that would be redundant.
 */
function ofCondition(code, node) {
  const { test, type, consequent, alternate } = node;
  if (!test || type === 'SwitchCase') return [];
  const found = [];
  if (!/^(Binary|Logical|Unary)/.test(test.type)) {
    found.push(mutant(code, test, `!(${code.slice(test.start, test.end)})`, 'negated'));
  }
  const last = consequent?.type === 'BlockStatement' ? consequent.body.at(-1) : consequent;
  if (type === 'IfStatement' && !alternate && LEAVES.has(last?.type)) {
    found.push(mutant(code, test, 'false', 'never leaves'));
  }
  return found;
}

/** Returns the child nodes that are evaluated at run time, skipping types and property names. */
function partsOf(node) {
  return Object.entries(node)
    .filter(([name]) => name !== 'typeAnnotation' && (name !== 'key' || node.computed))
    .flatMap(([, part]) => part)
    .filter((part) => typeof part?.type === 'string')
    .filter(({ type }) => !type.startsWith('TS') || /^TS(NonNull|As|Satisfies)/.test(type));
}

const nameOf = (node) =>
  /Function|Method|Class|PropertyDefinition|VariableDeclarator/.test(node.type)
    ? ((node.id ?? node.key)?.name ?? null)
    : null;

/** Only code in functions and class fields is mutated. Top-level code runs once and is mostly tuning constants. */
const runsLater = (node) => /Function|PropertyDefinition/.test(node.type);

/** Returns all mutants of a source file. Each is disabled until the caller assigns it an `id`. */
export function mutantsOf(file, code) {
  const found = [];
  const times = new Map();
  const visit = (node, place, isLater) => {
    const own = nameOf(node);
    const inside = own === null ? place : [...place, own];
    const here = isLater ? [...ofExpression(code, node), ...ofCondition(code, node)] : [];
    for (const one of here) {
      const name = `${file} ${inside.join('.')}: ${one.change}`;
      const time = (times.get(name) ?? 0) + 1;
      times.set(name, time);
      found.push({ ...one, id: NEVER, name: time === 1 ? name : `${name} (${time})` });
    }
    for (const part of partsOf(node)) visit(part, inside, isLater || runsLater(node));
  };
  visit(parseAst(code, { lang: 'ts' }), [], false);
  return found;
}

/** Returns the source with every mutant inlined behind a run-time switch, `mutant(id)`. */
export function withSwitches(code, mutants) {
  const between = (start, end, inside) => {
    let text = '';
    let at = start;
    for (const one of inside) {
      if (one.start < at) continue; // Skip a mutant that is nested in the previous one, since the recursive call has already inlined it.
      const parts = inside.filter(
        (other) => other !== one && other.start >= one.start && other.end <= one.end,
      );
      const original = between(one.start, one.end, parts);
      text += `${code.slice(at, one.start)}(mutant(${one.id}) ? (${one.changed}) : (${original}))`;
      at = one.end;
    }
    return text + code.slice(at, end);
  };
  const widestFirst = mutants.toSorted((a, b) => a.start - b.start || b.end - a.end);
  return between(0, code.length, widestFirst);
}
