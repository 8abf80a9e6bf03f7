// The code editor of an exercise's page (src/learning/workbench-page/editor.rs). The build bundles it with CodeMirror into static/editor.js.

import { acceptCompletion, autocompletion, closeBrackets, closeBracketsKeymap } from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap, isolateHistory } from '@codemirror/commands';
import { javascriptLanguage, localCompletionSource } from '@codemirror/lang-javascript';
import { bracketMatching, indentOnInput } from '@codemirror/language';
import { Annotation, EditorState } from '@codemirror/state';
import { EditorView, highlightSpecialChars, keymap, lineNumbers } from '@codemirror/view';

import { apiHelp } from './completion.js';
import { markedLines, showMarks } from './marks.js';
import { theme } from './theme.js';

/** Marks a change that the page has made itself. */
const fromPage = Annotation.define();
/** The lines that stay visible above and below a line that is scrolled into view. */
const CONTEXT_LINES = 2;

/** If Chrome itself replaces highlighted text, it tries to keep its look with inline styles, which the page's policy reports as errors. */
const replaceSelection = EditorView.domEventHandlers({
  beforeinput({ inputType, data }, view) {
    // A bracket or a quote encloses the selection instead.
    if (inputType !== 'insertText' || !data || /^[([{'"`]$/.test(data) || view.state.selection.main.empty) return false;
    view.dispatch(view.state.replaceSelection(data), { userEvent: 'input.type', scrollIntoView: true });
    return true;
  },
});

/**
 * @param {EditorHost} host
 * @param {string} text
 * @param {string} label for screen readers
 * @param {string} api the interfaces of node.d.ts, as JSON
 * @param {(text: string) => void} onEdit
 * @param {(line: number) => void} onLine gets the line to which the reader has moved the cursor
 */
export function create(host, text, label, api, onEdit, onLine) {
  // The page's policy forbids <style> elements. In a shadow root, CodeMirror adopts its style sheets instead.
  const root = host.attachShadow({ mode: 'open' });
  const help = apiHelp(JSON.parse(api));
  const report = EditorView.updateListener.of(({ docChanged, state, transactions }) => {
    if (transactions.some((one) => one.annotation(fromPage))) return;
    if (docChanged) onEdit(state.doc.toString());
    else if (transactions.some((one) => one.isUserEvent('select'))) onLine(state.doc.lineAt(state.selection.main.head).number);
  });
  const view = new EditorView({
    parent: root,
    root,
    state: EditorState.create({
      doc: text,
      extensions: [
        lineNumbers(), highlightSpecialChars(), history(), indentOnInput(), bracketMatching(), closeBrackets(),
        javascriptLanguage, autocompletion({ override: [help.complete, localCompletionSource], icons: false }), help.hover,
        // Tab leaves the editor unless it completes a word. The page handles Mod-Enter, which would insert a line here.
        keymap.of([{ key: 'Tab', run: acceptCompletion }, { key: 'Mod-Enter', run: () => true }, ...closeBracketsKeymap, ...defaultKeymap, ...historyKeymap]),
        EditorView.lineWrapping, EditorView.contentAttributes.of({ 'aria-label': label, tabindex: '0' }), markedLines, theme, report, replaceSelection,
      ],
    }),
  });
  // The error card shows the code after the page's program has stopped.
  host.readCode = () => view.state.doc.toString();
  return {
    /** @param {string} insert */
    setText(insert) {
      view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert }, annotations: [fromPage.of(true), isolateHistory.of('full')] });
    },
    /** @param {string} marks as JSON */
    setMarks: (marks) => showMarks(view, marks),
    /**
     * Scrolls only the editor. CodeMirror's own way would also scroll a phone's page away from the diagram.
     * @param {number} number
     */
    reveal(number) {
      const scroll = () => {
        const { scrollDOM: scroller, state: { doc } } = view;
        const { top, bottom } = view.lineBlockAt(doc.line(Math.min(number, doc.lines)).from);
        const margin = CONTEXT_LINES * view.defaultLineHeight;
        scroller.scrollTop = Math.min(Math.max(scroller.scrollTop, bottom + margin - scroller.clientHeight), top - margin);
      };
      scroll();
      // A tag can make its line taller, and CodeMirror knows that only once it has drawn and measured the line.
      view.requestMeasure({ read: () => requestAnimationFrame(scroll) });
    },
  };
}
