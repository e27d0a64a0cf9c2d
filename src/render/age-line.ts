/**
 * Height in pixels of the line that shows a value's age, below a replica's value label on the map. `letterIn`
 * gives that line's font size.
 */
export const ageLine = (unit: number, presenting: boolean): number =>
  1.3 * Math.max(12, (presenting ? 1.1 : 0.76) * unit);

export const letterIn = (line: number): number => line / 1.3;
