import { duration, plural, rupees } from '../../format.ts';

export const en = {
  bar: {
    label: 'Controls',
    play: 'Play',
    pause: 'Pause',
    undo: 'Undo',
    redo: 'Redo',
    present: 'Present',
    others: 'Other controls',
    bothPay: 'Both pay at once',
    explain: 'Explanation',
    repairAll: 'Repair',
    inspect: 'Inspect',
    beside: 'Compare',
    share: 'Share',
    again: 'Start again',
    settings: 'Settings',
  },
  traffic: {
    label: 'Traffic',
  },
  /** Caveats that are shown next to a latency figure. */
  latencyNotes: {
    noted: (p: { note: string }) => `Latency: ${p.note}.`,
    slowed: (p: { times: number }) => `cables slowed ${p.times} times`,
    without: (p: { names: string }) => `not counting ${p.names}`,
    withoutSome: (p: { names: string }) => `not counting unanswered requests in ${p.names}`,
    withoutCount: (p: { count: number }) => `not counting ${plural(p.count, 'unanswered request')}`,
  },
  speed: {
    label: 'Speed',
    slowMotion: 'Slow motion',
    waiting: 'waiting for you',
  },
  notices: {
    rerouted: (p: { via: string; extraLatency: number }) =>
      `Rerouted via ${p.via}, +${duration(p.extraLatency)}.`,
    reroutedOneMore: (p: { via: string; extraLatency: number; joinedRegion: string }) =>
      `Rerouted via ${p.via}, +${duration(p.extraLatency)}. One more cable joins ${p.joinedRegion}.`,
    undone: (p: { actionName: string }) => `Undone: ${p.actionName}. As if it never happened.`,
    changesNothing: 'That would change nothing, so nothing was recorded.',
    mended: (p: { hasStorm: boolean }) =>
      `The faults are repaired.${p.hasStorm ? ' The storm passes by itself.' : ''}`,
    nothingBroken: (p: { hasStorm: boolean }): string =>
      p.hasStorm
        ? 'Nothing to repair but the storm: it passes by itself.'
        : 'Nothing is broken now.',
    otherStroke:
      'That stroke leaves South Mumbai joined, or cuts more. Drag across the three glowing cables.',
    'in-the-past': 'That moment has passed.',
    'unknown-entity': 'There is nothing of that name here.',
    busy: 'One payment at a time: this phone still waits for its answer.',
    passesDown: 'Messages still pass a site whose replica is down.',
    replayed: 'The same faults and requests were replayed in this mode.',
    adopted: 'This is now your run.',
    unfinished: 'You have an unfinished lesson.',
    restored: 'The run is back where you left it.',
    stopped: 'Stopped: this is the run as it was.',
    newSeed: (p: { seed: number }) => `Seed ${p.seed} · a new run`,
    heldCode: 'That run has its own protocol, written in JavaScript. It runs in a sandbox.',
    runFailed: 'That run broke the engine and cannot be shown. The one before it is back, paused.',
    runFailedFresh: 'That run broke the engine and cannot be shown. Here is a fresh one, paused.',
    workerReplaced: 'The engine stopped answering. It was restarted and replayed to this moment.',
    hashDiffers: 'Not exactly the run that was sent: its hash differs.',
    cannotTune: 'That number does not fit here, so nothing was changed.',
    notFetched:
      'This part could not be fetched. Check the connection, or reload the page: your run is kept.',
    idle: 'Paused after three minutes without input.',
    finished: 'The run has reached its end. Start again, or undo.',
    unknown: (p: { noticeKey: string }) =>
      `Something happened that has no sentence yet (${p.noticeKey}).`,
  },
  undone: {
    other: 'the last action',
    mode: (p: { mode: string }) => `the mode “${p.mode}”`,
    numbers: 'the change of settings',
    layout: 'the change of replicas',
    traffic: 'the change of traffic',
    mistake: 'the injected bug',
    putRight: 'the bug’s removal',
    seed: 'the new seed',
    start: 'the new start',
    run: 'the other run',
    mend: 'the repair of everything',
    together: 'all that was done at one moment',
    cut: (p: { cableNames: string }) => `the cut of ${p.cableNames}`,
    heal: (p: { cableNames: string }) => `the repair of ${p.cableNames}`,
    check: (p: { clientName: string }) => `${p.clientName}’s check`,
    amount: (p: { clientName: string; amount: number }) => `${p.clientName}’s ${rupees(p.amount)}`,
  },
  inside: {
    inspect: 'Look inside',
  },
  update: { ready: 'A newer version is ready. Your run and your work are kept.', reload: 'Reload' },
  trouble: {
    part: 'A part of this page has failed. Your run and your work are kept.',
    title: 'The engine could not start',
    noWorker: 'This browser does not run background workers, and the simulation needs one.',
    crashed: 'The engine stopped and did not come back.',
    reload: 'Try again',
  },
};

export type ControlMessages = typeof en;
