/** Example runs, as share link fragments. A test checks them against the runs in test/engine/protocol/dynamo. */

/** Share link fragment of a run in which a partial write breaks linearizability although R + W > N. */
export const HALF_DONE_WRITE =
  '1.zZfLDoIwEEV_SI3WUKn_4oIgRBNcCLr03512-poyJZgocSWRse08es8VDshI0aXq2vUZoLB2UhaUCVvxBWESAtqC2lRulCgk0aMoUJaHSMRkiENlCpFKlTKO3O841UplIy9d9hwj4WK4VuL41101DCgLNaB--jc4CPrmWz8zIzhoopO5_PF9eeYksLMXeMEMGBXGZLDu_5zCmA9pA6zQ0q-TCbcxBL8uY_suwHcCOc7XxkqUzoPZEFeDxfIQ0r7mKECYzcXXT8FOo43GIO_B0XmDHDj8pOa4rboBAMg6YDMOY1jdmqaPaOVrkiGVez_CVaaFn3Dqce1gOtN25c-Cb392EnY8lq1MACY8cagj9twv4m26a27f3J_gzYhltx6dbMhYdurNDcZ1mfj9AYlkf1JH7hD6f0OadHZ5zC9dHqdg9uKnl8G1hrbSJIGPlSzkVhV7cTi9AQ';
