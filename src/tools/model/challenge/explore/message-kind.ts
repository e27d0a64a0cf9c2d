/**
 * Classifies the messages of a user's protocol by their shape, since the search for bugs does not
 * know the protocol's message types.
 */

const LABEL_MAX = 24;

/**
 * Returns true for a label: a short string that looks like the name of a type or role, and not like
 * an id.
 */
export const isLabel = (value: unknown): value is string =>
  typeof value === 'string' && value.length <= LABEL_MAX && !/\d{3}/.test(value);

export interface MessageShape {
  /** The first short string in the message or, if there is none, the names of its fields. */
  readonly kind: string;
  /**
   * A finer classification than `kind`. It also includes the value of each boolean field, and
   * whether each array is empty.
   */
  readonly variant: string;
  /** The first number in the message, which is usually a term or a ballot. */
  readonly epoch: number | undefined;
}

export function shapeOfMessage(json: string): MessageShape {
  const message: unknown = JSON.parse(json);
  const fields = typeof message === 'object' && message ? message : { value: message };
  const values = Object.values(fields);
  const kind = values.find(isLabel) ?? Object.keys(fields).join().slice(0, LABEL_MAX);
  const marks = values.map((value) => {
    if (Array.isArray(value)) return value.length === 0 ? '[]' : '[…]';
    return typeof value === 'boolean' ? String(value) : '';
  });
  return {
    kind,
    variant: kind + marks.join(''),
    epoch: values.find((value) => typeof value === 'number'),
  };
}
