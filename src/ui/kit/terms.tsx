/**
 * Turns the first occurrence of each glossary term on a screen into a link to its glossary entry.
 *
 * This takes two steps. `linkGlossaryTerms` wraps every occurrence in an `<a>` without an `href`. After
 * rendering, `relink` walks the DOM and gives an `href` only to the first visible occurrence of
 * each term.
 */
import { Fragment, cloneElement, createElement, isValidElement, useEffect, useMemo } from 'react';
import type { ReactNode } from 'react';
import { pageQueryParameter } from '../../app/state/destinations.ts';
import type { State } from '../../app/state/state.ts';
import { findTerms } from '../text/glossary-terms.ts';
import type { GlossaryTerm } from '../text/glossary-terms.ts';
import { useApp, useShell } from './context.ts';
import { hasPanel } from '../../app/state/panels.ts';
import './terms.css';

const PROSE = /^(p|li|dt|dd|td)$/;
/** HTML tags whose text is never searched for glossary terms: controls, code and user-written text. */
const NEVER = /^(a|button|label|summary|select|textarea|svg|code|bdi)$/;

/**
 * Turns glossary terms in a string or in JSX prose into links. Pass `isOurs = false` to leave user-written text alone.
 */
export function linkGlossaryTerms(node: ReactNode, isOurs = true): ReactNode {
  return isOurs && hasPanel('glossary')
    ? wrapTerms(createElement(Fragment, null, node), typeof node === 'string')
    : node;
}

function wrapTerms(node: ReactNode, isProse: boolean): ReactNode {
  if (typeof node === 'string') return isProse ? <Text text={node} /> : node;
  if (Array.isArray(node)) return node.map((child: ReactNode) => wrapTerms(child, isProse));
  if (!isValidElement<{ children?: ReactNode }>(node)) return node;
  const tag = node.type === Fragment ? '' : node.type;
  const { children } = node.props;
  if (typeof tag !== 'string' || NEVER.test(tag) || children === undefined) return node;
  // Pass the children to `cloneElement` as separate arguments, because React would require keys for an array.
  const inside = [children].flat().map((child) => wrapTerms(child, isProse || PROSE.test(tag)));
  return cloneElement(node, undefined, ...inside);
}

/**
 * Returns the glossary terms that a custom scenario uses in its names, such as its host ids. In
 * that scenario, these words are not linked to the glossary.
 */
function termsNamedIn(scenario: State['run']['scenario']): readonly GlossaryTerm[] {
  if (typeof scenario === 'string') return [];
  const { name, services, sites, hosts, clients, fibres, cuts } = scenario;
  const ids = [sites, hosts, clients, fibres, cuts].flat().map(({ id }) => id);
  return findTerms([name, ...Object.keys(services), ...ids].join('\n')).map(({ term }) => term);
}

function Text({ text }: { readonly text: string }) {
  const scenario = useApp(({ run }) => run.scenario);
  const { isFigure } = useShell();
  return useMemo(() => {
    const found = isFigure ? [] : findTerms(text);
    const named = found.length > 0 ? termsNamedIn(scenario) : [];
    const links = found.filter(({ term }) => !named.includes(term));
    if (links.length === 0) return text;
    const parts = links.flatMap(({ term, startIndex, endIndex }, index) => [
      text.slice(links[index - 1]?.endIndex ?? 0, startIndex),
      <TermLink key={term} term={term} text={text.slice(startIndex, endIndex)} />,
    ]);
    const all = [...parts, text.slice(links.at(-1)!.endIndex)].filter((part) => part !== '');
    // Wrap the pieces in one element, so that a flex parent treats them as a single item. The
    // wrapper is a custom element, so that no CSS rule matches it.
    return all.length === 1 ? all : createElement('linked-text', null, all);
  }, [text, scenario, isFigure]);
}

function TermLink({
  term: glossaryTerm,
  text,
}: {
  readonly term: GlossaryTerm;
  readonly text: string;
}) {
  const { screen } = useShell();
  useEffect(() => {
    relinkSoon();
    return relinkSoon;
  }, []);
  return (
    // These lint rules are off because `relink` sets `href` later, which gives the link its role and key handling.
    // oxlint-disable-next-line jsx-a11y/anchor-is-valid, jsx-a11y/click-events-have-key-events, jsx-a11y/no-static-element-interactions
    <a
      data-term={glossaryTerm}
      // Keep the focus where it is on a click, so that Enter still advances a lesson.
      onMouseDown={(event) => event.currentTarget.href && event.preventDefault()}
      onClick={(event) => {
        if (!event.currentTarget.href) return;
        if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
        event.preventDefault();
        screen.setState({ glossaryTerm });
      }}
    >
      {text}
    </a>
  );
}

/** Containers in which terms are not linked: controls and the printed handout. */
const UNLINKED = 'button, label, summary, .handout';

let isDue = false;

function relinkSoon(): void {
  if (!isDue) queueMicrotask(relink);
  isDue = true;
}

/**
 * Links the first visible use of each glossary term, and unlinks the later uses. Each page, dialog
 * and `<details>` element is treated separately. The function edits the DOM directly, to avoid
 * re-renders and screen reader announcements.
 */
function relink(): void {
  isDue = false;
  const screens = new Map<Element | null, HTMLElement[]>();
  for (const element of document.querySelectorAll<HTMLElement>('[data-term]')) {
    const { term } = element.dataset;
    const within = element.closest('dialog, details, .page');
    const earlier = screens.get(within) ?? [];
    const isRepeat = earlier.some(
      (previous) => previous.dataset['term'] === term && isShown(previous),
    );
    screens.set(within, [...earlier, element]);
    if (element.localName !== 'a' || element === document.activeElement) continue;
    if (isRepeat || element.closest(UNLINKED)) element.removeAttribute('href');
    else if (!element.hasAttribute('href'))
      element.setAttribute('href', `?${pageQueryParameter('glossary')}=${term}`);
  }
}

/**
 * Returns false only for a hidden link. Safari before 17.4 lacks `checkVisibility`, so there every
 * link counts as visible.
 */
const isShown = (element: HTMLElement): boolean =>
  element.localName !== 'a' || (element.checkVisibility?.({ visibilityProperty: true }) ?? true);
