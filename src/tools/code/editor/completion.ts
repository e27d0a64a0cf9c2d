import { snippetCompletion } from '@codemirror/autocomplete';
import type { Completion, CompletionSource } from '@codemirror/autocomplete';
import { completionPath } from '@codemirror/lang-javascript';
import { isCalledOnlyIfExported, protocolApiMembers } from '../interface.ts';
import type { ProtocolApiObject } from '../interface.ts';
import type { CodeMessages } from '../text/en.ts';

/**
 * The owners: the variable names after which the editor suggests members, as in `node.send`. The
 * editor has no type information, so it recognises an API object by its conventional name.
 */
const OWNERS: readonly ProtocolApiObject[] = ['node', 'request', 'version', 'list'];

/**
 * Returns a CodeMirror completion source for the protocol API. It suggests an object's members
 * after a dot, and handler declarations at the start of a line.
 */
export function protocolApiCompletions({ members }: CodeMessages): CompletionSource {
  const optionsOf = (owner: ProtocolApiObject): Completion[] =>
    protocolApiMembers(owner, members).map(({ name, parameters, description }) => ({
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
    if (!/^(export )?(function )?$/.test(before) || line.to > context.pos) return null;
    const options = optionsOf('handlers').map((option) => {
      const keywords = [
        before === '' && isCalledOnlyIfExported(option.label) ? 'export ' : '',
        before.endsWith('function ') ? '' : 'function ',
      ].join('');
      const body = isCalledOnlyIfExported(option.label)
        ? 'return { role, term, votedFor, log, commitIndex };'
        : '';
      return snippetCompletion(
        `${keywords}${option.label}${option.detail} {\n\t#{}${body}\n}`,
        option,
      );
    });
    return { from, options };
  };
}
