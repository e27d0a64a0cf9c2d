/**
 * The example system file that `systems --starter` prints. It is stored as a string to preserve its
 * formatting and comments.
 */
export const STARTER_SYSTEM_FILE = `{ // Edit this file, then drop it on the page. See "Make a system" in the manual.
  "version": 1,
  "scenario": {
    "name": "gold", "duration": "60 s",
    "sites": [{ "id": "mumbai", "lon": 72.88, "lat": 19.08 }, { "id": "chennai", "lon": 80.27, "lat": 13.08 }, { "id": "delhi", "lon": 77.21, "lat": 28.61 }],
    "fibres": [{ "a": "mumbai", "b": "chennai", "latency": "18 ms" }, { "a": "mumbai", "b": "delhi", "latency": "20 ms" }],
    "hosts": [{ "id": "mumbai" }, { "id": "chennai" }, { "id": "delhi" }],
    "services": { "shop": { "mode": "cp", "initial": { "price": 7000 } } },
    "clients": [
      { "id": "dealer", "host": "mumbai", "workload": { "readShare": 0, "blind": true, "payMin": 6900, "payMax": 7100 } },
      { "id": "buyer", "host": "delhi", "workload": { "readShare": 1 } },
      { "id": "kabir", "host": "delhi", "key": "price", "onlyReads": true } // A client with a key has a phone
    ],
    "timeline": [{ "kind": "cut", "at": "4 s", "fibres": ["mumbai-delhi"] }, { "kind": "heal", "at": "10 s", "fibres": ["mumbai-delhi"] }],
    "strategies": { "refuse": [{ "path": "services.shop.mode", "value": "cp" }], "answer": [{ "path": "services.shop.mode", "value": "ap" }] }
  },
  "readings": {
    "refused": { "measure": "unanswered", "client": "buyer" },
    "old": { "measure": "staleReads", "client": "buyer" }
  },
  "mechanism": { "view": "values" }, // Or "log", "lanes", "queue"
  "choices": ["refuse", "answer"],
  "scoreboard": [{ "reading": "refused", "goal": ["refused", "is", 0] }, { "reading": "old", "goal": ["old", "is", 0] }],
  "demos": [ // A step fires "after" a time from the demo's start at 2 s, or "when" a reading says so
    { "id": "refuse", "strategy": "refuse", "steps": [{ "after": "2 s", "caption": "cut" }, { "when": [["refused", ">=", 1]], "caption": "blank" }, { "after": "10 s", "caption": "repaired" }] },
    { "id": "answer", "strategy": "answer", "steps": [{ "after": "2 s", "caption": "cut" }, { "when": [["old", ">=", 2]], "caption": "stuck" }, { "after": "10 s", "caption": "repaired" }] }
  ],
  "text": { "en": {
    "name": "Today’s gold price", "question": "Delhi is cut off. Show an old price, or none?",
    "reading.refused": "Reads refused or timed out", "reading.old": "Stale reads",
    "demo.refuse": "Show none (CP)", "demo.refuse.rule": "CP is never wrong, but not always there.",
    "demo.answer": "Show the old price (AP)", "demo.answer.rule": "AP always answers, but may be out of date.",
    "cut": "The cable to Delhi breaks.", "repaired": "The cable is repaired, and Delhi catches up.",
    "blank": "A buyer in Delhi gets no price.", "stuck": "Delhi has quoted an old price {old} times."
  } }
}
`;
