export type ConsistencyLevelName =
  | 'ONE'
  | 'TWO'
  | 'THREE'
  | 'QUORUM'
  | 'ALL'
  | 'LOCAL_ONE'
  | 'LOCAL_QUORUM'
  | 'EACH_QUORUM'
  | SerialLevel;

/** The consistency levels that use Paxos: SERIAL among all of a key's replicas, LOCAL_SERIAL within a region. */
export type SerialLevel = 'SERIAL' | 'LOCAL_SERIAL';

export const isSerialLevel = (
  level: ConsistencyLevelName | number | undefined,
): level is SerialLevel => level === 'SERIAL' || level === 'LOCAL_SERIAL';
