export const endings = {
  byzantine: /^One liar split a majority: ₹700 was paid from ₹500\./,
  bank: /^Raft confirmed 5\d payments in the south, and none in Delhi\./,
  chain: /^The chain answered both sides, and then undid [45]\d payments that it had confirmed\.$/,
  votes:
    /^BFT answered nobody until the repair: Kabir waited [56]\d(\.\d)?\ss\. No payment was undone\.$/,
  deeper:
    /^A longer partition beats any number of confirmations: [12]\d payments undone, each after 12\.$/,
};
