/**
 * The text of the _Model and limits_ panel for the Dynamo protocol: which features are simulated,
 * which are left out, and the settings in force.
 */

import { isSerialLevel } from '../../../engine/internal.ts';
import type { DynamoConfig, ServiceModelCard } from '../../../engine/internal.ts';
import { count, duration } from '../../../ui/text/format.ts';
import type { InspectorMessages } from '../../../ui/text/inspector/en/index.ts';
import type { FactRow } from '../../../ui/kit/facts.tsx';
import type { ProtocolUi, SimulatedFeatures } from '../protocol.ts';
import { RECORDED_DURATIONS_S } from '../recorded-figures.ts';

function dynamoFeatures(
  words: InspectorMessages['modelCard']['dynamo'],
  config: DynamoConfig,
): SimulatedFeatures {
  const { executed, leftOut, leftOutWhen, recorded } = words;
  const { readRepair, hintedHandoff, antiEntropyInterval, quorum, timestampSource } = config;
  const trees = antiEntropyInterval > 0;
  return {
    reference: words.follows,
    simulated: [
      executed.ring,
      executed.coordinator[config.membersCoordinate ? 'member' : 'any'],
      ...(config.readFanout === 'quorum' ? [executed.nearest] : []),
      executed.quorum[quorum],
      ...(hintedHandoff ? [executed.hints] : []),
      ...(readRepair === 'off' ? [] : [executed.repair[readRepair]]),
      ...(trees ? [executed.merkle] : []),
      executed.detector,
      executed.lww,
      executed.stamp[
        timestampSource === 'coordinator' && config.rawTimestamps
          ? 'rawTimestamps'
          : timestampSource
      ],
    ],
    leftOut: [
      ...(hintedHandoff ? [] : [leftOutWhen.hints]),
      ...(readRepair === 'off' ? [leftOutWhen.repair] : []),
      ...(trees ? [] : [leftOutWhen.antiEntropy]),
      ...(timestampSource === 'client' ? [leftOutWhen.clientClock] : []),
      ...Object.values(leftOut),
    ],
    recorded: [
      recorded.detector({
        seconds: RECORDED_DURATIONS_S.cassandraDetector,
        timeout: duration(config.suspectAfter),
      }),
      ...(config.hedgeAfter > 0
        ? [recorded.speculation({ seconds: RECORDED_DURATIONS_S.cassandraFailedReads })]
        : []),
      recorded.readFirst,
    ],
  };
}

/**
 * Lists the features that are simulated for Dynamo with Paxos, which uses ballots as timestamps.
 * Read repair is listed only if reads do not go through Paxos.
 */
function paxosFeatures(
  { modelCard, paxos }: InspectorMessages,
  config: DynamoConfig,
): SimulatedFeatures {
  const { follows: reference, executed, leftOut, leftOutWhen } = modelCard.dynamo;
  const text = paxos.modelCard;
  const { hintedHandoff, readRepair } = config;
  const trees = config.antiEntropyInterval > 0;
  return {
    reference,
    simulated: [
      executed.ring,
      executed.coordinator[config.membersCoordinate ? 'member' : 'any'],
      text.rounds,
      ...(config.write === 'LOCAL_SERIAL' ? [text.local] : []),
      text.empty,
      text.durable,
      text.backOff,
      ...(config.partialAccept === 'unknown' ? [text.partialAccept] : []),
      ...(isSerialLevel(config.read) || readRepair === 'off' ? [] : [executed.repair[readRepair]]),
      ...(hintedHandoff ? [executed.hints] : []),
      ...(trees ? [executed.merkle] : []),
      executed.detector,
    ],
    leftOut: [
      ...(hintedHandoff ? [] : [leftOutWhen.hints]),
      ...(trees ? [] : [leftOutWhen.antiEntropy]),
      text.leftOut,
      text.retries,
      leftOut.deletes,
      leftOut.gossip,
      leftOut.merkle,
    ],
  };
}

function dynamoFacts(
  { modelCard: card, asShipped }: InspectorMessages,
  { syncInterval, ...service }: ServiceModelCard,
): FactRow[] {
  const config = service.config as DynamoConfig;
  const { settings } = card.dynamo;
  const { antiEntropyInterval } = config;
  return [
    [settings.n, count(config.n)],
    [settings.read, String(config.read)],
    [settings.write, String(config.write)],
    [settings.quorum, settings.quorums[config.quorum]],
    [settings.repair, settings.repairs[config.readRepair]],
    [settings.readTimeout, duration(config.readTimeout)],
    [settings.writeTimeout, duration(config.writeTimeout)],
    [settings.speculative, speculative(card, config.speculativeRetry)],
    [settings.hedge, speculative(card, config.hedgeAfter)],
    [settings.heartbeat, duration(config.heartbeat)],
    [settings.suspectAfter, duration(config.suspectAfter)],
    [settings.hints, config.hintedHandoff ? card.on : card.off],
    [settings.hintInterval, duration(config.hintInterval)],
    [settings.hintWindow, duration(config.hintWindow)],
    [settings.antiEntropy, antiEntropyInterval === 0 ? card.off : duration(antiEntropyInterval)],
    [settings.stamp, settings.stamps[config.timestampSource]],
    [asShipped.names.log, asShipped.values.log({ syncInterval })],
  ];
}

function speculative(
  { off, dynamo }: InspectorMessages['modelCard'],
  retry: DynamoConfig['speculativeRetry'],
): string {
  if (typeof retry === 'string')
    return dynamo.settings.share({ percentile: Number.parseFloat(retry) });
  return retry === 0 ? off : duration(retry);
}

export const dynamoModelCardText: Omit<ProtocolUi, 'Inspector'> = {
  simulatedFeatures: (words, model) => {
    const config = model.config as DynamoConfig;
    return isSerialLevel(config.write)
      ? paxosFeatures(words, config)
      : dynamoFeatures(words.modelCard.dynamo, config);
  },
  facts: dynamoFacts,
  describeDefaults: ({ asShipped: { values }, modelCard }, { model, quorums }, whose) => {
    const config = model.config as DynamoConfig;
    return {
      ...(quorums && { copies: values.copies(quorums) }),
      coordinator: values.coordinator[config.membersCoordinate ? 'member' : 'any'],
      fanout: values.fanout[config.readFanout],
      detector: duration(config.suspectAfter),
      speculation: speculative(modelCard, config.speculativeRetry),
      log: values.log({ syncInterval: model.syncInterval }),
      stamp: values.stamp[config.timestampSource],
      clock: values.clock[config.rawTimestamps ? 'bare' : 'raised'],
      trees: values.trees({ interval: config.antiEntropyInterval }),
      hints: values.hints[config.handOffAt]({ interval: config.hintInterval }),
      backoff: values.backoff({ maxBackoff: config.contentionBackoff }),
      contention: duration(config.contentionTimeout ?? config.writeTimeout),
      partialAccept: values.partialAccept[config.partialAccept ?? 'retry'],
      retries: values.retries[whose],
    };
  },
};
