import { moment } from '../format.ts';
import type { RevisionMessages } from './en.ts';

export const hiLatn: RevisionMessages = {
  made: (p) =>
    p.isNewerEngine ? 'Yeh run naye engine se bana tha.' : 'Yeh run purane engine se bana tha.',
  migrated:
    'Iske “shares” par last write wins laagu tha, jisse stock do baar bik sakta tha. Yahan woh CRDT ki tarah merge hote hain.',
  sameSoFar: 'Is pal tak yeh pehle jaisa hi chala.',
  same: 'Yahan bhi bilkul waisa hi chala.',
  replayed: (p) =>
    `Yahan dobara chalane par: ${p.violationAt === null ? 'koi violation nahi' : `pehla violation ${moment(p.violationAt)} par`}` +
    (p.violationAt === null && p.originalViolationAt === null
      ? ', pehle bhi nahi tha.'
      : ` (pehle ${p.originalViolationAt === null ? 'koi nahi' : `${moment(p.originalViolationAt)} par`} tha).`),
  since: (p) => `Tab se naya: ${p.engineChanges.join('; ')}.`,
  differences: {
    'moved-phones': 'client ko move karne par uska phone bhi wahan jaata hai',
    'nearest-copies': 'read sabse paas ke replicas se hota hai',
    'kept-notes': 'offline replica ke hints us tak pahunchne tak rakhe jaate hain',
    'repair-first': 'read repair jawab se pehle poora hota hai',
    'notes-in-turn':
      'asli defaults ke saath, replica laut aaye tab bhi hinted handoff apne interval par hi hota hai',
    'sent-again': 'cable par khoya message dobara bheja jaata hai',
    'lone-leader': 'agar leader akela voter ho, toh woh leader bana rehta hai',
    'disks-together': 'leader aur followers ek saath fsync karte hain',
    'disk-first': 'CRDT ka update pehle disk par jaata hai, phir bheja jaata hai',
    'merged-by-replica': 'client ke timestamp ke saath bhi CRDT ka koi update nahi khota',
    'limits-fail':
      'limit ya hisse ki wajah se mana karna failure gina jaata hai, aur koi withdrawal unse bach nahi sakta',
    'size-limit': 'agar key bhar jaye, toh jawab size limit batata hai',
    'two-phase-funds': 'agar paise kam hon, toh two-phase commit yahi batata hai',
    'one-trial': 'half-open circuit breaker apne trial ka wait karta hai',
    'like-etcd':
      'asli defaults ke saath, request leader ka wait karti hai, apne leader ko sun raha follower vote requests ignore karta hai, aur disk atakne par leader chup ho jaata hai',
    'bare-clock': 'asli defaults ke saath, coordinator sirf apni clock se timestamp lagata hai',
    'transaction-relay':
      'longest chain ke replicas pending payments ko relay aur dobara broadcast karte hain',
    'paxos-contention':
      'asli defaults ke saath, Paxos ka backoff 0 se 99 ms hai, 1 s ke contention ke baad woh koshish chhod deta hai, aur agar sirf minority accept kare, toh nateeja “unknown” hota hai',
    'sole-voter-age': 'agar leader akela voter ho, toh uske data ki age 0 hoti hai',
    'late-hint-loss': 'der se pahunche hint ke baad mita write bhi khoya hua gina jaata hai',
    'retracted-loss': 'jis write ke upar agla write bana, usko khoya hua nahi gina jaata',
    'switch-ancestry': 'mode badalne ke baad khoye hue write aur violation sahi gine jaate hain',
    'hidden-loss': 'retry ya mode badalne se mita write bhi lost write gina jaata hai',
    'seen-before-switch':
      'Raft se mode badalne ke baad, agar client kisi write ko dekhkar usko overwrite kare, toh woh lost write nahi gina jaata',
    'queued-once': 'link judne par koi message machine ki queue mein do baar nahi lagta',
    'retry-attempts': 'doosre coordinator se retry hue payment se koi lost write nahi chhupta',
    'rejected-retry':
      'agar takeover ke baad jeetne wale Raft log mein kisi confirmed retry ka asar nahi hua, toh woh write lost gina jaata hai',
    'owners-lack-it':
      'mode doosri baar badalne par jo write key ke owners ke paas nahi hai, woh lost gina jaata hai',
    'led-throughout': 'jab tak purana primary leader hai, woh time bina leader ka nahi gina jaata',
    'same-value':
      'jin replicas ke paas ek hi value hai, woh converged gine jaate hain, chahe timestamps alag hon',
  },
};
