/** Points at the one sign that tells what comes of what is being shown. */
import { grown } from '../../view/geometry.ts';
import type { MapLayout } from '../../view/layout.ts';
import type { LitLayers } from './map-stage.tsx';
import './look-here.css';

export const lookAt = (host: string): LitLayers => ({
  onCables: () => null,
  onSigns: (layout) => <Ring layout={layout} host={host} />,
});

function Ring({ layout, host }: { readonly layout: MapLayout; readonly host: string }) {
  const sign = layout.signs.find((one) => one.host === host);
  if (!sign) return null;
  return <rect className="look-here" aria-hidden="true" {...grown(sign.rect, 2)} rx={6} />;
}
