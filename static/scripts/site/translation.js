// Keeps a page working while the browser translates it.
// A translator replaces, joins and reorders nodes that Yew still refers to. This script records those changes, and puts a sentence's
// own nodes back just before the page edits it. The translator then sees new English text, and translates it again.
//
// So edit the DOM only with the methods that it wraps, and read data from attributes instead of visible text.
(() => {
  'use strict';

  const page = document.documentElement;
  /** @type {WeakMap<Node, Node[]>} */
  const ownChildren = new WeakMap();
  /** @type {WeakMap<Node, Node>} */
  const ownParent = new WeakMap();
  /** @type {WeakMap<Node, string>} */
  const ownText = new WeakMap();
  const { insertBefore, removeChild } = Node.prototype;
  const parentOf = (/** @type {Node} */ node) => ownParent.get(node) ?? node.parentNode;
  const labelOf = (/** @type {Node} */ node) => node.parentElement?.closest('text');
  /** The site has no `<font>` of its own. */
  const isFont = (/** @type {Node} */ node) => node?.nodeName === 'FONT';
  let isTranslatorsTurn = false;

  /**
   * A picture has room only for its English labels, so longer ones are narrowed to about that width. That works only for a single line.
   * @param {Map<SVGTextElement, number>} labels with the number of letters that each has gained
   */
  function squeeze(labels) {
    const widths = [...labels].filter(([label, gained]) => gained > 0 && !label.querySelector('[x]'))
      .map(([label, gained]) => ({ label, width: label.getComputedTextLength() * Math.max(0.6, 1 - gained / label.textContent.length) }));
    for (const { label, width } of widths.filter(({ width }) => width > 0)) {
      label.setAttribute('textLength', String(width));
      label.setAttribute('lengthAdjust', 'spacingAndGlyphs');
    }
  }

  /** @param {MutationRecord[]} records the translator's changes */
  function remember(records) {
    const before = new Map();
    const labels = new Map();
    for (const { type, target, oldValue } of records) {
      if (type !== 'characterData' || ownText.has(target)) continue;
      ownText.set(target, oldValue);
      const label = labelOf(target);
      if (label) labels.set(label, (labels.get(label) ?? 0) + target.nodeValue.length - oldValue.length);
    }
    squeeze(labels);
    for (const { type, target, addedNodes, removedNodes, previousSibling } of records.reverse()) {
      if (type !== 'childList' || ownChildren.has(target) || isFont(target)) continue;
      if (!before.has(target)) before.set(target, [...target.childNodes]);
      const children = before.get(target);
      children.splice(children.indexOf(previousSibling) + 1, addedNodes.length, ...removedNodes);
    }
    // Translators and extensions add their own toolbars to the body.
    before.delete(document.body);
    for (const [parent, children] of before) {
      ownChildren.set(parent, children);
      for (const child of children) if (!ownParent.has(child)) ownParent.set(child, parent);
    }
  }

  /** @param {Node} node */
  function restore(node) {
    if (ownText.has(node)) {
      /** @type {Text} */ (node).data = ownText.get(node);
      ownText.delete(node);
      labelOf(node)?.removeAttribute('textLength');
    }
    const children = ownChildren.get(node);
    if (!children) return;
    ownChildren.delete(node);
    for (const child of [...node.childNodes]) if (!children.includes(child)) removeChild.call(node, child);
    children.forEach((child, index) => {
      ownParent.delete(child);
      // Moving an element would take the focus from it.
      if (node.childNodes[index] !== child) insertBefore.call(node, child, node.childNodes[index] ?? null);
      restore(child);
    });
  }

  /**
   * Words move between a sentence's elements, so all of it is restored. An untranslated number can change on its own.
   * @param {Node} node
   */
  function restoreSentence(node) {
    const isIndependent = node instanceof HTMLElement && !node.translate && node.isConnected;
    // A detached node may be inside an element that the translator has replaced with a copy.
    const outer = node.isConnected ? ownParent.get(node) : parentOf(node);
    if (outer && !isIndependent) restoreSentence(outer);
    restore(node);
  }

  /**
   * Wraps methods and setters of the DOM. Any change that doesn't pass through one of them counts as the translator's.
   * @param {object} prototype
   * @param {string[]} names
   * @param {(node: Node) => Node | null} edited finds the node whose content changes
   */
  function wrap(prototype, names, edited = (node) => node) {
    for (const name of names) {
      const { value, set } = Object.getOwnPropertyDescriptor(prototype, name);
      const edit = value ?? set;
      Object.defineProperty(prototype, name, {
        [value ? 'value' : 'set'](...values) {
          // A translator that runs among the page's scripts calls these wrappers too.
          if (!isTranslatorsTurn && [this, ...values].some(isFont) && edit !== removeChild) {
            isTranslatorsTurn = true;
            queueMicrotask(() => { isTranslatorsTurn = false; });
          }
          if (isTranslatorsTurn) return edit.apply(this, values);
          remember(observer.takeRecords());
          const wasChild = edit === removeChild && values[0].parentNode === this;
          for (const node of [edited(this), ...values.map((moved) => ownParent.get(moved))]) if (node) restoreSentence(node);
          try {
            // Yew empties an element by removing its last child, which may have been one of the translator's.
            return wasChild && !values[0].parentNode ? values[0] : edit.apply(this, values);
          } finally {
            observer.takeRecords();
          }
        },
      });
    }
  }

  function start() {
    page.dataset.translated = '';
    observer.observe(document.body, { subtree: true, childList: true, characterDataOldValue: true });
    wrap(Node.prototype, ['appendChild', 'insertBefore', 'removeChild', 'replaceChild', 'nodeValue', 'textContent']);
    wrap(Element.prototype, ['append', 'prepend', 'replaceChildren', 'innerHTML']);
    wrap(Element.prototype, ['before', 'after', 'remove', 'replaceWith'], parentOf);
  }

  // Safari translates only rendered text, and an embed or a presentation hides the header. These words are always rendered, but clipped.
  const sentinel = Object.assign(document.createElement('div'), { className: 'translation-sentinel', textContent: 'Distributed systems' });
  sentinel.setAttribute('aria-hidden', 'true');
  document.body.prepend(sentinel);

  // Firefox changes the page's language first, and Chrome adds <font>. Any other translator shows itself by changing those words or the header's links.
  const [fonts, links] = [document.getElementsByTagName('font'), document.querySelector('.site-header nav')];
  const isSign = (/** @type {MutationRecord} */ { target, addedNodes }) => isFont(addedNodes[0]) || sentinel.contains(target) || links.contains(target);
  const observer = new MutationObserver((records) => {
    if ('translated' in page.dataset) return remember(records);
    if (page.lang === 'en' && !records.some(isSign)) return;
    start();
    remember(records);
  });
  observer.observe(page, { attributeFilter: ['lang'] });
  observer.observe(document.body, { subtree: true, childList: true });
  if (page.lang !== 'en' || fonts.length) start();
})();
