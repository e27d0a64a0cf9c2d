import { snippetCompletion } from '@codemirror/autocomplete';
import type { Completion, CompletionSource } from '@codemirror/autocomplete';
import { completionPath } from '@codemirror/lang-javascript';
import { membersOf } from '../interface.ts';
import type { Owner } from '../interface.ts';
import type { CodeMessages } from '../text/en.ts';

/** The code has no types, so an object is known by its usual name. */
const OWNERS: readonly Owner[] = ['node', 'request', 'version', 'list'];

export function completeInterface({ members }: CodeMessages): CompletionSource {
  const optionsOf = (owner: Owner): Completion[] =>
    membersOf(owner, members).map(({ name, parameters, description }) => ({
      label: name,
      detail: parameters,
      info: description.replaceAll('`', ''),
    }));
  return (context) => {
    const typed = completionPath(context);
    if (!typed) return null;
    const from = context.pos - typed.name.length;
    const owner = OWNERS.find((name) => name === typed.path.at(-1));
    if (owner) return { from, options: optionsOf(owner), validFor: /^\w*$/ };
    const line = context.state.doc.lineAt(from);
    const before = line.text.slice(0, from - line.from);
    if (!['', 'function '].includes(before) || line.to > context.pos) return null;
    const options = optionsOf('handlers').map((one) =>
      snippetCompletion(`${before ? '' : 'function '}${one.label}${one.detail} {\n\t#{}\n}`, one),
    );
    return { from, options };
  };
}
