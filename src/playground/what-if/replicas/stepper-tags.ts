import type { TagShape } from '../../../ui/map/render/map-model.ts';

/**
 * Returns empty map tags that reserve space at each site for its stepper, the control that changes
 * the site's number of replicas.
 */
export const stepperTags = (places: readonly string[]): TagShape[] =>
  places.map((place) => ({ id: `stepper ${place}`, on: 'place', subject: place, text: '' }));
