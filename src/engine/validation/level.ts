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

/** The levels at which every operation runs Paxos: among all of a key's replicas, or those of one region. */
export type SerialLevel = 'SERIAL' | 'LOCAL_SERIAL';

export const isSerial = (level: ConsistencyLevelName | number | undefined): level is SerialLevel =>
  level === 'SERIAL' || level === 'LOCAL_SERIAL';
