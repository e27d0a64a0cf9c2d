/**
 * Computes a value for a node of a tree from its parent's. Neighbours in the search share most of their ancestors, so it
 * keeps the values along the latest node's. Keeping more would only fill the heap's old generation with garbage.
 */
export function alongLineage<Node, Value>(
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
