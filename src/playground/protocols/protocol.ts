/** The interface for protocol-specific UI. Each protocol has one folder, named as in the engine. */
import type { ComponentType } from 'react';
import type { ReplicaInspection, ServiceModel, UpstreamDefaultId } from '../../engine/internal.ts';
import type { ServiceDefaults } from '../../app/run/as-shipped.ts';
import type { InsideMessages } from '../../ui/text/inspector/en/index.ts';
import type { Fact } from '../../ui/kit/facts.tsx';
import type { InspectorContext } from './inspector-context.ts';

export interface PartsProps {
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
  readonly Inspector: ComponentType<PartsProps>;
  readonly simulatedFeatures: (words: InsideMessages, service: ServiceModel) => SimulatedFeatures;
  readonly facts: (words: InsideMessages, service: ServiceModel) => Fact[];
  /** Describes a protocol's default settings, for the simulator (`ours`) or the real system (`shipped`). */
  readonly describeDefaults: (
    words: InsideMessages,
    numbers: ServiceDefaults,
    whose: 'ours' | 'shipped',
  ) => Partial<Record<UpstreamDefaultId, string>>;
}
