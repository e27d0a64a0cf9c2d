/**
 * Returns a function that computes a value for a tree node from the value of its parent. Values are
 * cached only along the path from the root to the most recent node. This small cache is enough,
 * because consecutive nodes in a search share most of their ancestors. A larger cache would only
 * leave more long-lived objects for the garbage collector.
 */
export function memoizeAlongPath<Node, Value>(
  root: readonly [Node, Value],
  parentOf: (node: Node) => Node,
  next: (ofParent: Value, node: Node) => Value,
): (node: Node) => Value {
  const nodes = [root[0]];
  const values = [root[1]];
  const valueAt = (node: Node): Value => {
    const known = nodes.lastIndexOf(node);
    if (known >= 0) return values[known]!;
    const value = next(valueAt(parentOf(node)), node);
    nodes.length = values.length = nodes.lastIndexOf(parentOf(node)) + 1;
    nodes.push(node);
    values.push(value);
    return value;
  };
  return valueAt;
}
