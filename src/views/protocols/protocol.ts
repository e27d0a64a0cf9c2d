/** The interface for protocol-specific UI. Each protocol has one folder, named as in the engine. */
import type { ComponentType } from 'react';
import type { ReplicaInspection, ServiceModel, UpstreamDefaultId } from '../../engine/index.ts';
import type { ServiceDefaults } from '../../app/run/as-shipped.ts';
import type { InsideMessages } from '../../i18n/inspector/en/index.ts';
import type { Fact } from '../../kit/facts.tsx';
import type { InspectorContext } from './inspector-context.ts';

export interface PartsProps {
  readonly seen: InspectorContext;
  /** The replica's internal state, or null while it is down. */
  readonly inside: ReplicaInspection | null;
}

/** The protocol features that are simulated, and those omitted, under a service's current configuration. */
export interface SimulatedFeatures {
  readonly follows: string;
  readonly executed: readonly string[];
  readonly leftOut: readonly string[];
}

export interface ProtocolUi {
  readonly Parts: ComponentType<PartsProps>;
  readonly whatRuns: (words: InsideMessages, service: ServiceModel) => SimulatedFeatures;
  readonly facts: (words: InsideMessages, service: ServiceModel) => Fact[];
  /** Describes a protocol's default settings, for the simulator (`ours`) or the real system (`shipped`). */
  readonly values: (
    words: InsideMessages,
    numbers: ServiceDefaults,
    whose: 'ours' | 'shipped',
  ) => Partial<Record<UpstreamDefaultId, string>>;
}
