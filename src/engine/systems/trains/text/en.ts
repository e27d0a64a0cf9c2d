export const text = {
  name: 'Station boards',
  summary:
    'Five boards along one cable, each with a replica: a copy of the data. In a network partition the north can refuse (CP) or risk a stale read (AP). No mode lets it know the new time.',
  about: 'In a network partition, should a board refuse or risk a stale read?',
  why: 'It refuses rather than be wrong: no answer is better than the wrong platform.',
  'try.wait': 'CP: cut the line, and look up at Borivali',
  'try.wait.see': 'Borivali’s replica cannot reach a majority.',
  'try.wait.1': 'Kabir’s read at Borivali was refused: consistent, but unavailable.',
  'try.guess': 'AP: let every board answer',
  'try.guess.see': 'Borivali goes on showing the last value it heard.',
  'try.guess.1': 'Kabir was answered at once, with an old value: a stale read.',
  'try.say-how-old': 'Bounded staleness: at most 10 s old',
  'try.say-how-old.see': 'Borivali also shows how old its value may be.',
  'try.say-how-old.1': 'Kabir got an answer, and how stale it may be.',
  'try.say-how-old.2':
    'Past 10 s every replica refuses, in the south too: the other side may have written.',
  'try.control': 'CP: cut off the control room instead',
  'try.control.see': 'The majority, from Dadar on, gets no new time.',
  'try.control.1': 'Kabir got old news, yet no stale read: no newer write was committed.',
  'end.bounded':
    'Of {minority-reads} reads on the minority side, {minority-reads-ok} were answered with their age. {minority-reads-refused} were refused: past the staleness bound.',
  'end.control':
    'The control room tried {minority-writes|write|writes}; none got through. From Dadar on the boards stayed consistent, on old news.',
  'end.no-reads': 'So far nobody has read a board that was cut off.',
  'end.unavailable':
    'The minority side was unavailable: {minority-reads|read|reads} refused, none answered.',
  'end.available':
    'The minority side stayed available: {minority-reads|read|reads} answered, {minority-stale-reads} of them stale.',
  'end.mixed':
    'Reads on the minority side: {minority-reads}. Refused: {minority-reads-refused}. Stale: {minority-stale-reads}.',
  'said.1': '“Consistency: everyone sees the same data at the same time.”',
  'measured.1':
    'Not quite. Linearizable: once anyone has read a value, nobody reads an older one. Stale reads: {stale-reads} of {reads-ok}.',
  'said.2': '“Availability: some part of the system is always up.”',
  'measured.2':
    'CAP asks for more: every working replica answers. Reads answered: {reads-ok} of {reads}.',
  'said.3': '“A partition is a machine that fails.”',
  'measured.3':
    'No: the replicas are up, but cannot reach each other. Partitioned so far: {partition-time}.',

  'choice.cp.gloss': 'may refuse',
  'choice.ap.gloss': 'always answer',
  'choice.tunable.gloss': 'set R and W',
  'choice.say-how-old': 'Bounded',
  'choice.say-how-old.gloss': 'stale up to 10 s',
  'view.boards.expected': 'Next train',
  'view.boards.platform': 'Platform',
  'reading.blank-boards': 'Reads refused',
  'reading.blank-boards.gloss': 'A passenger looked at a board, and got no answer.',
  'reading.stale-reads': 'Stale reads',
  'reading.stale-reads.gloss': 'A board showed an old value after a newer one was confirmed.',
  'reading.worst-staleness': 'Longest stale',
  'reading.worst-staleness.gloss':
    'The longest time for which a value had been stale when somebody read it.',
  'reading.lost-announcements': 'Lost writes',
  'reading.lost-announcements.gloss':
    'An announcement was confirmed, and then overwritten by one that did not know of it.',

  'person.announcer': 'Announcer',
  'person.churchgate-#': 'Passenger # at Churchgate',
  'person.mumbai-central-#': 'Passenger # at Mumbai Central',
  'person.dadar-#': 'Passenger # at Dadar',
  'person.andheri-#': 'Passenger # at Andheri',
  'person.borivali-#': 'Passenger # at Borivali',
  'value.boards.expected': '# min',
  'write.boards.expected': 'Announce # min',
  'read.boards.expected': 'Look up',
  'noun.boards.expected': 'announcement|announcements',

  'claim.whole-cp-answered': 'CP, no partition: reads answered',
  'claim.whole-cp-behind': 'CP, no partition: stale reads',
  'claim.whole-ap-answered': 'AP, no partition: reads answered',
  'claim.whole-ap-slowest': 'AP, no partition: the highest read latency',
  'claim.whole-ap-behind': 'AP, no partition: stale reads',
  'claim.cut-cp-north-asked': 'Reads in the north during the partition',
  'claim.cut-cp-north-answered': 'CP: of these, answered',
  'claim.cut-cp-south-answered': 'CP: reads answered in the south meanwhile',
  'claim.cut-ap-north-answered': 'AP: reads answered in the north during the partition',
  'claim.cut-ap-north-behind': 'AP: of these, stale reads',
  'claim.cut-ap-north-oldest': 'AP: for how long the worst of them had been stale',
  'claim.dark-north-answered':
    'Bounded staleness: reads answered in the north during the partition',
  'claim.dark-north-oldest': 'Bounded staleness: the highest age that a replica reported',
  'claim.dark-older-than-told': 'Bounded staleness: answers older than reported',
  'claim.platform-ap-taken':
    'AP: of “platform 4” in the south and “platform 6” in the north, writes accepted',
  'claim.platform-ap-six': 'AP, last write wins: replicas that say 6 a second after the repair',
  'claim.platform-ap-lost':
    'AP, last write wins: writes of platform 4 that were acknowledged, then lost',
  'claim.platform-cp-refused': 'CP: writes of a platform that were refused',
  'claim.platform-cp-four': 'CP: replicas that say 4 a second after the repair',
  'claim.control-cp-answered':
    'CP, the control room cut off: reads answered from Dadar on, after the first second',
  'claim.control-cp-behind': 'CP, the control room cut off: stale reads there',
  'claim.control-cp-announced': 'CP, the control room cut off: its writes that were committed',
};
