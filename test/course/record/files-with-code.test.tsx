import { act, fireEvent, screen, waitFor } from '@testing-library/react';
import { expect, it } from 'vitest';
import { loadSandboxFor, protocolSourceOf, withProtocol } from '../../../src/engine/internal.ts';
import { CHALLENGES } from '../../../src/tools/model.ts';
import { lessonOfDemo } from '../../../src/course/model.ts';
import { getProtocolWorkbench } from '../../../src/tools/code/workbench.ts';
import { demoWorkContent } from '../../../src/course/record/demo-file.ts';
import { demoOfRun } from '../../../src/course/record/steps.ts';
import { demoWorkItemOpener } from '../../../src/course/record/work-form.ts';
import { ms, pay, runOf } from '../../ui/shell/runs.ts';
import { renderLessonApp } from '../learn/render-lesson.ts';

const source = CHALLENGES[0].starter;
const run = withProtocol(runOf({ interventions: [pay(ms(2000), 'asha', 100)] }), source);
const demo = demoOfRun(run, undefined);

it.each(['lesson', 'recording'])(
  'the file of a %s shows its protocol code, and opens only on Run',
  async (kind) => {
    await loadSandboxFor(run);
    const { ui, app } = await renderLessonApp();
    const workbench = getProtocolWorkbench(app);
    await ui.openPanel('library');
    if (kind === 'lesson') {
      const file = new File([JSON.stringify(lessonOfDemo(demo, 'en', () => 'Pay'))], 'lesson.json');
      fireEvent.change(await screen.findByLabelText('Open a lesson file'), {
        target: { files: [file] },
      });
    } else act(() => void demoWorkItemOpener.open(app, app.work.add(demoWorkContent(demo))));
    await waitFor(() => expect(ui.state().notice?.heldCode?.sources).toEqual([source]));
    act(() => workbench.openHeld(ui.state().notice!.heldCode!));
    expect(ui.state()).toMatchObject({ guided: null, page: null });
    expect(protocolSourceOf(ui.state().run)).toBeUndefined();
    await act(() => workbench.run());
    ui.settle();
    expect(ui.state()).toMatchObject({ guided: { script: { kind } }, codeEditor: null });
    expect(protocolSourceOf(ui.state().run)).toBe(source);
  },
);
