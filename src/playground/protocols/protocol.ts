/** The interface for protocol-specific UI. Each protocol has one folder, named as in the engine. */
import type { ComponentType } from 'react';
import type {
  ReplicaInspection,
  ServiceModelCard,
  UpstreamDefaultId,
} from '../../engine/internal.ts';
import type { ServiceDefaults } from '../../app/run/as-shipped.ts';
import type { InspectorMessages } from '../../ui/text/inspector/en/index.ts';
import type { FactRow } from '../../ui/kit/facts.tsx';
import type { InspectorContext } from './inspector-context.ts';

export interface ProtocolInspectorProps {
  readonly inspectorContext: InspectorContext;
  /** The replica's internal state, or null while it is down. */
  readonly inspection: ReplicaInspection | null;
}

/** The protocol features that are simulated, and those omitted, under a service's current configuration. */
export interface SimulatedFeatures {
  readonly reference: string;
  readonly simulated: readonly string[];
  readonly leftOut: readonly string[];
  /** Sentences that compare this configuration with the behaviour recorded from real databases. */
  readonly recorded?: readonly string[];
}

export interface ProtocolUi {
  readonly Inspector: ComponentType<ProtocolInspectorProps>;
  readonly simulatedFeatures: (
    words: InspectorMessages,
    service: ServiceModelCard,
  ) => SimulatedFeatures;
  readonly facts: (words: InspectorMessages, service: ServiceModelCard) => FactRow[];
  /** Describes a protocol's default settings, for the simulator (`ours`) or the real system (`shipped`). */
  readonly describeDefaults: (
    words: InspectorMessages,
    numbers: ServiceDefaults,
    whose: 'ours' | 'shipped',
  ) => Partial<Record<UpstreamDefaultId, string>>;
}
