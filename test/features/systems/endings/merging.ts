export const endings = {
  alone: /The replicas have diverged: they say from [\d,]+ to [\d,]+\.$/,
  together: /^All three replicas converged on [\d,]+, and no like is lost\.$/,
  'later-wins': /^All three replicas converged on .*: [\d,]+ are lost writes\.$/,
  list: /in 3 of 3 cities\. In an OR-Set, an add wins/,
  page: /in 3 of 3 cities\.$/,
  seats: /^Oversold: 90 seats, promised to 270 people; 180 have none\.$/,
};
