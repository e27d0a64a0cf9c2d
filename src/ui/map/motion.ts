import type { CSSProperties } from 'react';

/** CSS custom properties read by the map's animations. */
type MotionProperty = '--back' | '--turn' | '--run-x' | '--run-y';

/** Casts animation parameters (CSS custom properties) to a React style. */
export const motion = (values: Readonly<Partial<Record<MotionProperty, string | number>>>) =>
  values as CSSProperties;
