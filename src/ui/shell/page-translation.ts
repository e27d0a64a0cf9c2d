/**
 * Keeps React working in a page that the browser has translated.
 *
 * Chrome and Edge replace text nodes with `<font>` elements. React would then update nodes that are
 * no longer in the page, and throw when it tries to remove them. So a MutationObserver records the
 * original children of each translated element. Just before React changes that element's children,
 * the originals are put back, and the browser then translates them again.
 */

interface Original {
  readonly children: readonly Node[];
  /** The original values of the text nodes that the translator merged with their neighbours. */
  readonly values: ReadonlyMap<Node, string | null>;
}

const originals = new WeakMap<Node, Original>();
/** Maps each replaced text node to its original parent. */
const parents = new WeakMap<Node, Node>();

/**
 * Returns whether a node was inserted by the translator. The app itself never renders a `<font>`
 * element.
 */
const isFont = (node: Node): boolean => node.nodeName === 'FONT';
const isTranslated = (parent: Node): boolean => [...parent.childNodes].some(isFont);

/**
 * Returns an element's children as they were before the translation, by undoing the recorded
 * changes in reverse order on a copy of the list.
 */
function childrenBefore(parent: Node, changes: readonly MutationRecord[]): Node[] {
  const children: Node[] = [...parent.childNodes];
  for (const { previousSibling, addedNodes, removedNodes } of changes.toReversed())
    children.splice(children.indexOf(previousSibling!) + 1, addedNodes.length, ...removedNodes);
  return children;
}

function restore(parent: Node | undefined): void {
  const original = parent && originals.get(parent);
  if (!original) return;
  originals.delete(parent);
  // There is nothing to restore if React has since replaced the element's whole text.
  if (!isTranslated(parent)) return;
  const { children, values } = original;
  for (const child of Array.from(parent.childNodes)) if (!children.includes(child)) child.remove();
  for (const [at, child] of children.entries()) {
    if (values.has(child)) child.nodeValue = values.get(child)!;
    // Do not move a child that is already in the right position, because it would lose the focus.
    if (parent.childNodes[at] !== child) parent.insertBefore(child, parent.childNodes[at] ?? null);
  }
}

let isIntercepting = false;

/**
 * Patches the four DOM operations that React uses to change an element's children. Each patched
 * operation first restores the element's untranslated children. The patches are installed only
 * after a translation has been detected.
 */
function intercept(): void {
  if (isIntercepting) return;
  isIntercepting = true;
  const { prototype } = Node;
  for (const name of ['appendChild', 'insertBefore', 'removeChild']) {
    const call = Reflect.get(prototype, name) as (...nodes: Node[]) => Node;
    Reflect.set(prototype, name, function restoring(this: Node, ...nodes: Node[]) {
      restore(this);
      return call.apply(this, nodes);
    });
  }
  const own = Object.getOwnPropertyDescriptor(prototype, 'nodeValue')!;
  Object.defineProperty(prototype, 'nodeValue', {
    ...own,
    set(this: Node, value: string) {
      restore(parents.get(this));
      own.set!.call(this, value);
    },
  });
}

function onChanges(records: readonly MutationRecord[]): void {
  const translated = new Map<Node, MutationRecord[]>();
  for (const { target, addedNodes } of records) {
    if (originals.has(target) && !isTranslated(target)) originals.delete(target);
    if ([...addedNodes].some(isFont) && !isFont(target)) translated.set(target, []);
  }
  if (translated.size === 0) return;
  intercept();
  const values = new Map<Node, string | null>();
  for (const record of records) {
    const { type, target, oldValue } = record;
    if (type === 'childList') translated.get(target)?.push(record);
    else if (!values.has(target)) values.set(target, oldValue);
  }
  for (const [parent, changes] of translated) {
    const children = childrenBefore(parent, changes);
    // Skip an element that had already been translated. Its previous children are then the
    // translator's nodes, not the ones that React knows.
    if (children.some(isFont)) continue;
    originals.set(parent, { children, values });
    for (const child of children) parents.set(child, parent);
  }
}

export function allowPageTranslation(): void {
  const changes = { subtree: true, childList: true, characterDataOldValue: true };
  new MutationObserver(onChanges).observe(document.body, changes);
}
