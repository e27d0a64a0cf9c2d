export const endings = {
  quorum: / 8\d\d requests/,
  one: / 8\d reads/,
  peak: / 1\d unanswered/,
  blind: /3\d\d unanswered, 3\d\d of them/,
  late: /3\d\d reads/,
};
