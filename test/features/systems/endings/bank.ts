export const endings = {
  async:
    /^RPO [4-7]\d\d\sms: [1-4]\d confirmed payments are gone\. RTO in Hyderabad: (7\.[89]|8\.\d)\ss\.$/,
  sync: /^RPO 0: no confirmed payment is lost\. RTO in Hyderabad: (7\.[89]|8\.\d)\ss\. Outage in Mumbai: [\d.]+\ss\.$/,
  'split-brain':
    /^₹1,000 paid out of ₹600\. Two primaries for 8\.\d\ss, and 4\d\d payments lost\.$/,
  majority:
    /^RPO 0: no confirmed payment is lost\. RTO in Hyderabad: (\d{3}\sms|1\.\d\ss)\. Outage in Mumbai: 1[67](\.\d)?\ss\.$/,
  drill: /^Nothing lost, and nobody refused\./,
};
