/** The names of the buttons and choices that lead to each removable feature from outside it. */
export const FEATURE_ENTRIES = {
  decide: /Decide|New decision/,
  laboratory: /Laboratory/,
  learn: /Learn|lesson|What is CAP|minutes|handout/i,
};
