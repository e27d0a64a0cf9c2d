import type { lostWriteCauseText as english } from './en.ts';

export const lostWriteCauseText: typeof english = {
  'concurrent-lww': 'Last write wins (LWW): purane timestamp wala write hata diya jaata hai.',
  skew: 'Clock skew: jis write ki ghadi aage thi, woh jeet gaya.',
  'mode-switch': 'Mode tab badla gaya jab replicas ka data alag-alag tha.',
  crash: 'Yeh sirf ek replica ke paas tha, aur woh crash ho gaya.',
  rollback:
    'Yeh write log entries ki jis branch par tha, uski jagah doosri branch ne le li, isliye iska rollback ho gaya.',
};
