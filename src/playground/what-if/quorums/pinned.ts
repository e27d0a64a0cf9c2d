/** Example runs, as share link fragments. A test checks them against the runs in test/engine/protocol/dynamo. */

/** Share link fragment of a run in which a partial write breaks linearizability although R + W > N. */
export const PARTIAL_WRITE_RUN_FRAGMENT =
  '1.zVdLDoIwEL2QGq2hUu_igiBEE1wIuvTuTjv9TZkSTJS4a-w4_773gAQZKLpUXbs-AymsHZQFZMJRfAGYhICxIDaVGyUKSfAoMpTlIQIxGewQmYKlUqWMLfc7DrVS2MhDl81jBFwMr5W4_nVXDQPCQg1UP_0fXAT98q2emWEcMNHBXD593545BezsA16wAgaFsRjs-z-XMOaHdAAWaOnPyYZbG0K_rmJ7F8h3gnKcro2RKN0HExC9gbM8CWldcxQAzObh61OQ0yij0chrcFTeAAeOflJx3FbdAATIKmCzDmOyujVNH7GV70mGqdz9iK4yI_yEpx7XDrYzHVc-F7z9WSbseizbmUCYcOKojshz78TLdDfcvrk_QZsRyW41OgnISHaqzQ2N6zbx8YESSXzSRy4J_d2QFp11j_Wl7nELZjs_vQxda9JWmkngKFaykFtV7MXh9AY';
