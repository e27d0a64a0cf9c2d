import { HighlightStyle, syntaxHighlighting } from '@codemirror/language';
import { EditorView } from '@codemirror/view';
import { tags } from '@lezer/highlight';

const tint = (colour: string, percent: number): string =>
  `color-mix(in srgb, var(${colour}) ${percent}%, transparent)`;

/**
 * The editor's colours and fonts. They use the page's CSS variables, so that they follow the light
 * and dark themes.
 */
export const EDITOR_THEME = [
  EditorView.theme({
    '&': { height: '100%' },
    '&.cm-focused': { outline: 'none' },
    '.cm-scroller': { fontFamily: 'var(--mono)', lineHeight: '1.5' },
    '.cm-content': { caretColor: 'var(--ink)' },
    '.cm-line': { paddingLeft: '6.5ch', textIndent: '-6ch' },
    '.cm-gutters': { border: 'none', background: 'var(--raise)', color: 'var(--ink2)' },
    '.cm-activeLine': { background: tint('--glow', 6) },
    '.cm-lintRange-error': { backgroundColor: tint('--bad', 12) },
    '.cm-lintRange-warning': { backgroundColor: tint('--wait', 12) },
    '.cm-tooltip': {
      border: '1px solid var(--edge)',
      background: 'var(--page)',
      color: 'var(--ink)',
    },
    '.cm-tooltip.cm-tooltip-autocomplete > ul > li': { padding: '0.25em 0.5em' },
    '.cm-tooltip-autocomplete ul li[aria-selected]': {
      background: 'var(--act)',
      color: 'var(--act-ink)',
    },
    '.cm-completionDetail': { margin: '0', fontStyle: 'normal' },
    '.cm-completionInfo, .cm-diagnostic': { fontSize: '0.9375rem' },
  }),
  syntaxHighlighting(
    HighlightStyle.define([
      { tag: tags.keyword, color: 'var(--group-1)' },
      { tag: [tags.string, tags.regexp], color: 'var(--ok)' },
      { tag: [tags.number, tags.bool, tags.null], color: 'var(--wait)' },
      { tag: tags.comment, color: 'var(--ink2)' },
      {
        tag: [tags.function(tags.variableName), tags.function(tags.propertyName)],
        color: 'var(--act)',
      },
    ]),
  ),
];
