// Completes and explains the members of the Node API. src/learning/workbench/api.rs reads them from node.d.ts.

import { syntaxTree } from '@codemirror/language';
import { hoverTooltip } from '@codemirror/view';

/** @typedef {{ name: string, signature: string, says: string }} Member */
/** @typedef {{ name: string, members: Member[] }} Interface */
/** @typedef {import('@codemirror/state').EditorState} EditorState */

/** A chain of names that ends in a member or the start of one, such as `node.store.ge`. */
const ACCESS = /([\w$]+(?:\.[\w$]+)*)\??\.([\w$]*)$/;
/** The start of a handler: the method that registers it, its kind, and its parameter. */
const HANDLER = /node\.(serve|on)\(\s*["'`]?([^,"'`]*)["'`]?\s*,\s*(?:async\s*)?(?:function\s*)?\(?\s*([\w$]+)/g;
/** The types of the paths that aren't a handler's parameter. */
const USUAL_TYPES = new Map([
  ['node', 'Node'], ['node.store', 'Table'], ['node.disk', 'Table'], ['request', 'Request'], ['message', 'Message'], ['reply', 'Reply'], ['timer', 'Timer'],
]);

/** @param {Interface[]} interfaces */
export function apiHelp(interfaces) {
  const membersOf = (/** @type {string} */ type) => interfaces.find(({ name }) => name === type)?.members ?? [];

  /**
   * The fields that only some kinds of request have, such as `amount`. An unknown kind gets all of them.
   * @param {string} [kind]
   * @returns {Member[]}
   */
  function fieldsOf(kind) {
    const kinds = membersOf('Requests');
    const chosen = kinds.some(({ name }) => name === kind) ? kinds.filter(({ name }) => name === kind) : kinds;
    const fields = chosen.flatMap(({ signature, says }) => [...signature.matchAll(/readonly (\w+)(: [^;}]+)/g)]
      .map(([, name, type]) => ({ name, signature: type.trim(), says })));
    return fields.filter((field, index) => fields.findIndex(({ name }) => name === field.name) === index);
  }

  /**
   * JavaScript has no types, so this guesses them from the nearest handler and from the names.
   * @param {EditorState} state
   * @param {number} end
   */
  function accessAt(state, end) {
    const [, path, word] = ACCESS.exec(state.sliceDoc(Math.max(end - 80, state.doc.lineAt(end).from), end)) ?? [];
    if (!path || /Comment|String/.test(syntaxTree(state).resolveInner(end, -1).name)) return null;
    const [, method, kind] = [...state.sliceDoc(0, end).matchAll(HANDLER)].filter((match) => match[3] === path).pop() ?? [];
    const type = method ? { serve: 'Request', on: 'Message' }[method] : USUAL_TYPES.get(path);
    const members = [...membersOf(type), ...(type === 'Request' ? fieldsOf(kind) : []), ...(type === 'Message' ? membersOf('Reply') : [])];
    return { word, members };
  }

  return {
    /** @type {import('@codemirror/autocomplete').CompletionSource} */
    complete({ state, pos }) {
      const access = accessAt(state, pos);
      if (!access?.members.length) return null;
      const options = access.members.map((member) => ({ label: member.name, info: () => explanation(member) }));
      return { from: pos - access.word.length, options, validFor: /^[\w$]*$/ };
    },
    hover: hoverTooltip(({ state }, position) => {
      const word = state.wordAt(position);
      const access = word && accessAt(state, word.to);
      const member = access?.members.find(({ name }) => name === access.word);
      return member ? { pos: word.from, end: word.to, create: () => ({ dom: explanation(member) }) } : null;
    }),
  };
}

/** @param {Member} member */
function explanation({ name, signature, says }) {
  const element = (/** @type {string} */ tag, textContent = '') => Object.assign(document.createElement(tag), { textContent });
  const box = element('div');
  box.className = 'api-help';
  box.append(element('pre', name + signature), ...says.split('`').map((piece, index) => element(index % 2 ? 'code' : 'span', piece)));
  return box;
}
