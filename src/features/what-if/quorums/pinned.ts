/** Example runs, as share link fragments. A test checks them against the runs in test/engine/protocol/dynamo. */

/** Share link fragment of a run in which a partial write breaks linearizability although R + W > N. */
export const HALF_DONE_WRITE =
  '1.zZfLDoIwEEV_SI2WUKj_woIgRBPciFv_3Wmnz2FKMFHiSiJj23n0nisckJGiazsO-wtAYe-kLCgTtuILwiQEtAW1qT4oUcpEj6JAWVeRiMkQh8oUIpWqZRxZnDjVorKRly57jplwMVyrcfy7sZ0mlIUOUL_8GxwEffOtn1kRHDTRyVz--L48axI42Qu8YQaMCmMyWPd_TmHOB9oAK7Tp12TCbUyCX5exfRfgu4Ac52tjJaLzYDbE1WCxPIS0rzkLEGZz8fVTsNNoozHIe3B03iAHDj_UHA_tOAEAWQdsxmEOq3vfPyJa-ZpkSOXez3CVaeEnnHreRphO2q78WfDtz07Cjse2lQnAhCcOdYk994t4m-6aS-269efJZoxdT325QbguEb834DDZO6kh93-BJptdGvOiS7vur1i4eRlEa1ArTQ_42MlSHlVZiKp5Aw';
