import type { ProofArrow, ProofBar, ProofShape } from '../../map/render/proof-layout.ts';
import type { ProofMessages } from '../../i18n/proof/en.ts';

export interface PictureBar extends ProofBar {
  /**
   * The operation's role in a violation's proof. The `misled` operation got the wrong reply: it would have to come both
   * before and after the `clash` operation.
   */
  readonly role: 'misled' | 'clash' | 'origin' | 'other';
}

export interface ProofDiagramModel extends ProofShape {
  readonly bars: readonly PictureBar[];
}

/**
 * Two chains of ordering steps that contradict each other: `after` shows that one operation must follow another, and
 * `before` that it must precede it. A step refers to operations by their index in the proof.
 */
interface Contradicting {
  readonly after: readonly Step[];
  readonly before: readonly Step[];
}
interface Step {
  readonly from: number;
  readonly to: number;
  readonly reader?: number;
}

/**
 * For the diagram of a violation, returns each operation's role and the arrows that show which must come before which.
 * `blame` is the index of the operation that revealed the violation.
 */
export function proofRoles(
  contradiction: Contradicting | null,
  blame: number,
): { readonly roleOf: (place: number) => PictureBar['role']; readonly arrows: ProofArrow[] } {
  const arrowsOf = (relation: keyof Contradicting): ProofArrow[] =>
    (contradiction?.[relation] ?? []).map(({ from, to }) => ({ from, to, relation }));
  const steps = contradiction ? [...contradiction.after, ...contradiction.before] : [];
  const involved = new Set(steps.flatMap(({ from, to, reader = from }) => [from, to, reader]));
  return {
    arrows: [...arrowsOf('after'), ...arrowsOf('before')],
    roleOf: (place) => {
      if (!contradiction) return place === blame ? 'misled' : 'other';
      if (place < 2) return place === 0 ? 'misled' : 'clash';
      return involved.has(place) || place === blame ? 'other' : 'origin';
    },
  };
}

export const noteOf = ({ parts }: ProofMessages, part: PictureBar['role']): string =>
  part === 'misled' || part === 'origin' ? parts[part] : '';

interface Drawn {
  readonly who: string;
  readonly bar: Omit<PictureBar, 'row'>;
}

/** Builds the diagram, one row per client. Each arrow's `from` and `to` are indices into `drawn`. */
export function buildProofDiagram(
  drawn: readonly Drawn[],
  arrows: readonly ProofArrow[],
  notes: Pick<ProofShape, 'marker' | 'band'>,
): ProofDiagramModel {
  const byTime = drawn.toSorted((a, b) => a.bar.start - b.bar.start);
  const rows = [...new Set(byTime.map(({ who }) => who))];
  const order = rows.flatMap((row) => byTime.filter(({ who }) => who === row));
  const placeOf = (place: number): number => order.indexOf(drawn[place]!);
  return {
    ...notes,
    rows,
    bars: order.map(({ who, bar }) => ({ ...bar, row: rows.indexOf(who) })),
    arrows: arrows.map(({ from, to, relation }) => ({
      from: placeOf(from),
      to: placeOf(to),
      relation,
    })),
  };
}
