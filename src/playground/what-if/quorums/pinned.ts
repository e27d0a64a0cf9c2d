/** Example runs, as share link fragments. A test checks them against the runs in test/engine/protocol/dynamo. */

/** Share link fragment of a run in which a partial write breaks linearizability although R + W > N. */
export const PARTIAL_WRITE_RUN_FRAGMENT =
  '1.zVdLDoIwEL2QGi2hUu_igihEE1wIuvTuTjv9TZkSTJS4a-w4_773gAQZKLrUXbs-AymsHZQFZMJRfAGYhICxIDZVGyVKSfAoMpTVPgIxGewQmYKlUpWMLYsdh1opbOShy-YxAi6G1ypc_1NXDwPCwgmofvo_uAj65Vs9M8M4YKKDuXz6vj1zCtjZB7xgBQwKYzHY938uYcwP6QAs0NKfkw23NoR-XcX2LpDvBOU4XRsjUboPJiB6A2d5EtK65iAAmM3D16cgp1FGo5HX4Ki8AQ4c_aTiuK27AQiQVcBmHcZkdWuaPmIr35MMU7n7EV1lRvgJTz2uHWxnOq58Lnj7s0zY9Vi2M4Ew4cRRHZHn3omX6W64fXN_gjYjkt1qdBKQkexUmxsa123i4wMlkvikj1wS-rshLTrrHutL3eMWzHZ-fBm61qStNJPAsVjJUm5VWYj98Q0';
