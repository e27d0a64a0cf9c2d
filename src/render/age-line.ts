/**
 * Height in pixels of the line below a replica's value label that shows the value's age. `letterIn` gives its font
 * size.
 */
export const ageLine = (unit: number, presenting: boolean): number =>
  1.3 * Math.max(12, (presenting ? 1.1 : 0.76) * unit);

export const letterIn = (line: number): number => line / 1.3;
