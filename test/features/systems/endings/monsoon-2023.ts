export const endings = {
  night:
    /^These decisions gave Andheri (19|20)\d more answers .* lost \d{2,3} acknowledged writes\.$/,
  'hands-off': /^Andheri was refused (29|30)\d times\. No acknowledged write is lost\.$/,
  stay: /^These decisions gave Andheri 2[56]\d more answers .* lost \d{3} acknowledged writes\.$/,
  forward: /^Andheri got (29|30)\d more answers .* no write is lost\.$/,
};
