import type { FigureData } from '../../../engine/internal.ts';
import type { LessonTextProps } from '../kit.ts';

export type DrawingProps<As extends FigureData['as']> = LessonTextProps &
  Extract<FigureData, { as: As }> & { readonly runs: readonly (string | null)[] };
