/** What `systems --starter` prints. It is kept as text, because its layout and comments are part of it. */
export const STARTER = `{ // Edit this file, then drop it on the page. The manual: src/engine/systems/your-own.md
  "version": 1,
  "scenario": {
    "name": "cricket", "duration": "60 s",
    "sites": [{ "id": "mumbai", "lon": 72.88, "lat": 19.08 }, { "id": "chennai", "lon": 80.27, "lat": 13.08 }, { "id": "delhi", "lon": 77.21, "lat": 28.61 }],
    "fibres": [{ "a": "mumbai", "b": "chennai", "latency": "18 ms" }, { "a": "mumbai", "b": "delhi", "latency": "20 ms" }],
    "hosts": [{ "id": "mumbai" }, { "id": "chennai" }, { "id": "delhi" }],
    "services": { "score": { "mode": "cp", "initial": { "runs": 120 }, "keys": { "runs": { "kind": "counter" } } } },
    "clients": [
      { "id": "scorer", "host": "mumbai", "workload": { "readShare": 0, "change": "add", "payMin": 1, "payMax": 6 } },
      { "id": "fan", "host": "delhi", "workload": { "readShare": 1 } },
      { "id": "kabir", "host": "delhi", "key": "runs" } // A client with a key has a phone
    ],
    "timeline": [{ "kind": "cut", "at": "4 s", "fibres": ["mumbai-delhi"] }, { "kind": "heal", "at": "10 s", "fibres": ["mumbai-delhi"] }],
    "strategies": { "refuse": [{ "path": "services.score.mode", "value": "cp" }], "answer": [{ "path": "services.score.mode", "value": "ap" }] }
  },
  "readings": {
    "refused": { "measure": "unanswered", "client": "fan" },
    "old": { "measure": "longestUnchanged", "client": "fan" }
  },
  "choices": ["refuse", "answer"],
  "scoreboard": [{ "reading": "refused", "goal": ["refused", "is", 0] }, { "reading": "old", "goal": ["old", "<=", 3000] }],
  "tries": [ // A step fires "after" a time from the demo's start at 2 s, or "when" a reading says so
    { "id": "refuse", "strategy": "refuse", "steps": [{ "after": "2 s", "say": "cut" }, { "when": [["refused", ">=", 1]], "say": "blank" }, { "after": "10 s", "say": "repaired" }] },
    { "id": "answer", "strategy": "answer", "steps": [{ "after": "2 s", "say": "cut" }, { "when": [["old", ">=", 3000]], "say": "stuck" }, { "after": "10 s", "say": "repaired" }] }
  ],
  "text": { "en": {
    "name": "Live cricket score", "question": "Delhi is cut off. Show an old score, or none?",
    "value.score.runs": "# run|# runs", "write.score.runs": "Score #",
    "reading.refused": "Reads unanswered", "reading.old": "Score stood still for",
    "try.refuse": "Show none (CP)", "try.refuse.rule": "CP is never wrong, but not always there.",
    "try.answer": "Show the old score (AP)", "try.answer.rule": "AP always answers, but may be out of date.",
    "cut": "The cable to Delhi breaks.", "repaired": "The cable is repaired, and Delhi catches up.",
    "blank": "A fan in Delhi gets no score.", "stuck": "Delhi’s score has not moved for {old}."
  } }
}
`;
