/**
 * Synthesizes the app's three sound effects with Web Audio. Each is shorter than 200 ms. Sound is
 * off by default.
 */

let context: AudioContext | null = null;

function output(): AudioContext | null {
  if (typeof AudioContext === 'undefined') return null;
  context ??= new AudioContext();
  if (context.state === 'suspended') void context.resume();
  return context;
}

interface Tone {
  readonly type: OscillatorType;
  readonly startHz: number;
  readonly endHz: number;
  readonly durationSeconds: number;
  readonly delaySeconds: number;
  readonly volume: number;
}

function tone(
  audio: AudioContext,
  { type, startHz, endHz, durationSeconds, delaySeconds, volume }: Tone,
): void {
  const start = audio.currentTime + delaySeconds;
  const oscillator = audio.createOscillator();
  const gain = audio.createGain();
  oscillator.type = type;
  oscillator.frequency.setValueAtTime(startHz, start);
  oscillator.frequency.exponentialRampToValueAtTime(endHz, start + durationSeconds);
  gain.gain.setValueAtTime(volume, start);
  gain.gain.exponentialRampToValueAtTime(0.001, start + durationSeconds);
  oscillator.connect(gain).connect(audio.destination);
  oscillator.start(start);
  oscillator.stop(start + durationSeconds);
}

export type Sound = 'snip' | 'thud' | 'chime';

const SOUNDS: Readonly<Record<Sound, readonly Tone[]>> = {
  snip: [
    {
      type: 'square',
      startHz: 2600,
      endHz: 900,
      durationSeconds: 0.03,
      delaySeconds: 0,
      volume: 0.12,
    },
    {
      type: 'square',
      startHz: 1800,
      endHz: 500,
      durationSeconds: 0.03,
      delaySeconds: 0.04,
      volume: 0.12,
    },
  ],
  thud: [
    { type: 'sine', startHz: 110, endHz: 45, durationSeconds: 0.18, delaySeconds: 0, volume: 0.5 },
  ],
  chime: [
    { type: 'sine', startHz: 880, endHz: 878, durationSeconds: 0.12, delaySeconds: 0, volume: 0.2 },
    {
      type: 'sine',
      startHz: 1320,
      endHz: 1318,
      durationSeconds: 0.12,
      delaySeconds: 0.07,
      volume: 0.2,
    },
  ],
};

export function playSound(sound: Sound): void {
  const audio = output();
  if (audio) for (const part of SOUNDS[sound]) tone(audio, part);
}
