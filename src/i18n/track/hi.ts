import { metres, wholeSeconds } from '../format.ts';
import type { TrackMessages } from './en.ts';

export const hi: TrackMessages = {
  closeUp: 'रास्ते का क्लोज़-अप',
  dot: (p) => `${p.name} का बिंदु`,
  behind: (p) => `${metres(p.length)} पीछे`,
  old: (p) => `${wholeSeconds(p.age)} पुराना`,
  back: (p) => `${metres(p.length)} उलटा कूदा`,
  noDot: (p) => `${p.name} को लोकेशन नहीं दिखती`,
  position: 'लोकेशन का बिंदु',
  none: 'लोकेशन नहीं',
  sent: (p) => `${wholeSeconds(p.age)} पहले भेजी`,
  notSent: 'भेजी नहीं गई',
};
