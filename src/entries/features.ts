/**
 * Lists the app's features, which contribute its pages, panels, tabs and shortcuts. Each feature is
 * named after the folder that holds its `feature.ts`.
 */
import { feature as ask } from '../course/ask/feature.ts';
import { feature as code } from '../tools/code/feature.ts';
import { feature as compare } from '../playground/compare/feature.ts';
import { feature as editor } from '../playground/editor/feature.ts';
import { feature as faults } from '../playground/faults/feature.ts';
import { feature as histories } from '../tools/histories/feature.ts';
import { feature as homework } from '../course/homework/feature.ts';
import { feature as inspect } from '../playground/inspect/feature.ts';
import { feature as laboratory } from '../tools/laboratory/feature.ts';
import { feature as learn } from '../course/learn/feature.ts';
import { feature as myWork } from '../playground/my-work/feature.ts';
import { feature as opening } from '../playground/opening/feature.ts';
import { feature as paymentSteps } from '../playground/payment-steps/feature.ts';
import { feature as playground } from '../playground/feature.ts';
import { feature as questions } from '../course/questions/feature.ts';
import { feature as record } from '../course/record/feature.ts';
import { feature as safeguardAnswers } from '../course/safeguard-answers/feature.ts';
import { feature as settings } from '../playground/settings/feature.ts';
import { feature as share } from '../playground/share/feature.ts';
import { feature as slides } from '../course/slides/feature.ts';
import { feature as systems } from '../course/systems/feature.ts';
import { feature as teach } from '../course/teach/feature.ts';
import { feature as testLayout } from '../tools/test-layout/feature.ts';
import { feature as timeline } from '../playground/timeline/feature.ts';
import { feature as tools } from '../tools/feature.ts';
import { feature as whatIf } from '../playground/what-if/feature.ts';
import { feature as whiteboard } from '../whiteboard/feature.ts';
import type { Feature } from '../ui/kit/feature.ts';

/** All features, by name. Menus, tabs and lists of shortcuts are shown in this order. */
export const FEATURE_BY_NAME: Readonly<Record<string, Feature>> = {
  playground,
  whiteboard,
  learn,
  questions,
  systems,
  teach,
  record,
  slides,
  homework,
  tools,
  compare,
  inspect,
  'test-layout': testLayout,
  editor,
  histories,
  laboratory,
  code,
  'my-work': myWork,
  faults,
  'payment-steps': paymentSteps,
  'what-if': whatIf,
  'safeguard-answers': safeguardAnswers,
  timeline,
  ask,
  share,
  settings,
  opening,
};

export const FEATURES = Object.values(FEATURE_BY_NAME);
