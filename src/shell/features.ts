import { FEATURE_NAMES } from '../features/index.ts';
import type { Feature } from '../kit/feature.ts';

const records = import.meta.glob<Feature>('../features/*/feature.ts', {
  eager: true,
  import: 'feature',
});

export const FEATURES = FEATURE_NAMES.map((name) => {
  const feature = records[`../features/${name}/feature.ts`];
  if (!feature) throw new Error(`features/${name}/feature.ts is listed, but does not exist`);
  return feature;
});
