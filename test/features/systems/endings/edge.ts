export const endings = {
  'edge-off': /^Cut off, the edge kept its pages and likes\. Balances lasted [34]\.\d\ss, /,
  page: /^The edge went on serving its page, up to 1[2-4]\.\d\ss old\.$/,
  'region-off': /^Ahmedabad lost no payment, only (9|1\d) exact reads /,
  everywhere: /^A wallet of ₹600 paid ₹700\./,
  'slow-clock': /^\d\d balances were older than stated, up to [7-9]\.\d\ss\./,
};
