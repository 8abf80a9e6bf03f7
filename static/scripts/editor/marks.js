// Marks the lines that belong to the diagram's arrows. src/learning/workbench/replay/marks.rs chooses them.

import { StateEffect, StateField } from '@codemirror/state';
import { Decoration, EditorView } from '@codemirror/view';

/** @typedef {{ line: number, tone: 'plain' | 'bad', is_selected: boolean, tag: string }} Mark */

/** @type {import('@codemirror/state').StateEffectType<string>} */
const replaceMarks = StateEffect.define();

/**
 * @param {import('@codemirror/state').Text} doc
 * @param {Mark[]} marks
 */
function decorate(doc, marks) {
  const decoration = (/** @type {Mark} */ { line, tone, is_selected: isSelected, tag }) => Decoration.line({
    // The style sheet shows the tag, so that it can't be selected or copied with the code.
    attributes: { 'data-line': String(line), 'data-mark': tone, 'data-selected': String(isSelected), 'data-tag': tag },
  }).range(doc.line(line).from);
  return Decoration.set(marks.filter(({ line }) => line <= doc.lines).map(decoration), true);
}

export const markedLines = StateField.define({
  create: () => ({ json: '[]', decorations: Decoration.none }),
  update(marks, { effects, docChanged, changes, newDoc }) {
    const json = effects.find((effect) => effect.is(replaceMarks))?.value;
    if (json) return { json, decorations: decorate(newDoc, JSON.parse(json)) };
    return docChanged ? { json: '', decorations: marks.decorations.map(changes) } : marks;
  },
  provide: (field) => EditorView.decorations.from(field, (marks) => marks.decorations),
});

/**
 * @param {EditorView} view
 * @param {string} json
 */
export function showMarks(view, json) {
  if (view.state.field(markedLines).json !== json) view.dispatch({ effects: replaceMarks.of(json) });
}
