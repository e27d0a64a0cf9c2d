import { incident } from '../operate/incident-tab/tab.ts';
import { messages } from './messages/tab.ts';
import { metrics } from './metrics/tab.ts';
import { replicas } from './replicas/tab.ts';
import { requests } from './requests/tab.ts';
import { why } from './why/tab.ts';

export const TABS = [why, requests, replicas, messages, metrics, incident] as const;
