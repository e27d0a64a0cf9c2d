export const endings = {
  plain: /^60 berths are sold, none twice\. 1\d\d people had to retry/,
  room: /^60 berths are sold, and nobody had to retry\. .* 9\.\d\ss\.$/,
  later: /^7\d bookings were confirmed for 60 berths\. 1\d people must be told/,
  cut: /^60 berths are sold, none twice\. Nobody in Mumbai has had an answer\.$/,
  split: /^No berth is sold twice, but 3 berths are empty while 183 heard/,
};
