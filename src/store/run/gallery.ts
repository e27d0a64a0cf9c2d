/** The systems of the gallery, for the screen. */
export { BUILT_IN_SYSTEMS as GALLERY } from '../../engine/internal.ts';
export type { System } from '../../engine/internal.ts';
