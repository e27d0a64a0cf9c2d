import type { ComponentType } from 'react';
import { loadInside } from '../../i18n/catalogues.ts';
import type { InsideMessages } from '../../i18n/inspector/en/index.ts';
import { usePanelChunk } from '../base/lazy.ts';
import type { Load } from '../base/lazy.ts';

export interface InternalsPanelProps {
  readonly inside: InsideMessages;
}
type View = ComponentType<InternalsPanelProps>;

export function internalsPanel(view: () => Promise<View>): ComponentType {
  const load: Load<InternalsPanelProps & { readonly View: View }> = async (language) => {
    const [View, words] = await Promise.all([view(), loadInside(language)]);
    return { View, inside: words };
  };
  return function InternalsPanel() {
    const loaded = usePanelChunk(load);
    return loaded && <loaded.View inside={loaded.inside} />;
  };
}
