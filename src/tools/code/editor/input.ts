import { Prec } from '@codemirror/state';
import { EditorView } from '@codemirror/view';

/**
 * After the user presses Escape, Tab moves the focus out of the editor instead of indenting. This
 * lasts for the given time, or until another key is pressed.
 */
const ESCAPE_MS = 60_000;

export const EDITOR_INPUT_HANDLERS = Prec.highest(
  EditorView.domEventHandlers({
    // After Escape, let Tab move the focus out of the editor. CodeMirror normally does this itself,
    // but not if the Escape also closed a completion list or cleared a selection.
    keydown({ key }, view) {
      if (key === 'Escape') view.setTabFocusMode(ESCAPE_MS);
    },
    // Replace a selection ourselves instead of letting the browser do it. When the user types over
    // coloured text, Chromium copies the colour into an inline style, which violates the Content
    // Security Policy.
    beforeinput({ inputType, data, cancelable }, view) {
      const { state } = view;
      const { from, to, empty } = state.selection.main;
      if (inputType !== 'insertText' || data === null || empty || !cancelable) return false;
      const insert = () =>
        state.update(state.replaceSelection(data), {
          userEvent: 'input.type',
          scrollIntoView: true,
        });
      if (
        !state.facet(EditorView.inputHandler).some((handle) => handle(view, from, to, data, insert))
      )
        view.dispatch(insert());
      return true;
    },
  }),
);
