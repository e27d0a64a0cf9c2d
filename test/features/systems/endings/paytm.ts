export const endings = {
  both: /^Told “Paid”: 2 of 2\. .* -₹100\. They owe it ₹100\.$/,
  'later-wins': /^Told “Paid”: 2 of 2\. .* ₹100\. .* ₹200 was never debited\.$/,
  'shared-out': /^Told “Paid”: 1 of 2\. .* ₹250\. .* costs availability\.$/,
  majority: /^Told “Paid”: 1 of 2\. .* ₹100\. .* costs availability\.$/,
  card: /the shop loses ₹300\.$/,
  neft: /was paid after 12\.0\ss\./,
  crowd: /The price: ₹[\d,]+ below zero, in [1-9]\d* of 5\d wallets\.$/,
};
