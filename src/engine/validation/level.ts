/** Named consistency levels. Where a number is given instead, it is a replica count. */
export type ConsistencyLevelName =
  'ONE' | 'TWO' | 'THREE' | 'QUORUM' | 'ALL' | 'LOCAL_ONE' | 'LOCAL_QUORUM' | 'EACH_QUORUM';
