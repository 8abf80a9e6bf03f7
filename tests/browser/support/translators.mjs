// Imitates how Chrome's, Firefox's and Safari's translators change the DOM.
// The “language” is English with 40% more letters, all of them ç, so a test can still read it.
//
// | browser | change to the DOM | source |
// |---|---|---|
// | Chrome | inserts a `<font>` before a text node, and removes the text node | [observations by React's users](https://github.com/react/react/issues/11538) |
// | Firefox | sets the root's `lang`, detaches a sentence's children, and appends them in the translation's order. It reuses text nodes, drops spare ones, and may copy elements. It also translates SVG text | `updateElement` in Firefox's `translations-document.sys.mjs` |
// | Safari | replaces rendered text nodes with new ones, and skips hidden text | WebKit's `TextManipulationController.cpp` |
//
// Edge's way of translating, and right-to-left languages, aren't imitated.

/** These get every kind of page. Safari differs mainly in how a page detects it, so it has one test of its own. */
export const TRANSLATORS = ['Chrome', 'Firefox'];
export const inEnglish = (text) => text.replaceAll('ç', '');

function imitate(name) {
  const EXCLUDED = `[translate="no"], script, style, noscript, textarea, code, ${name === 'Chrome' ? 'svg' : 'kbd, var'}`;
  const isText = (node) => node.nodeType === Node.TEXT_NODE;
  const needsWork = (text) => /[a-z]{2}/i.test(text) && !text.includes('ç');
  const longer = (text) => (needsWork(text) ? text.replace(/([a-z]{2,})( ?)/gi, (all, word, space) => word + 'ç'.repeat(Math.round(all.length * 0.4)) + space) : text);

  /** The children, with neighbouring text nodes in one list. */
  function runsOf(element) {
    const runs = [];
    for (const node of element.childNodes) {
      if (!isText(node)) runs.push(node);
      else if (Array.isArray(runs.at(-1))) runs.at(-1).push(node);
      else runs.push([node]);
    }
    return runs;
  }
  const textOf = (run) => run.map((node) => node.data).join('');

  function chrome(element) {
    for (const run of runsOf(element).filter((run) => Array.isArray(run) && needsWork(textOf(run)))) {
      const font = document.createElement('font');
      font.appendChild(document.createElement('font')).textContent = longer(textOf(run));
      element.insertBefore(font, run[0]);
      for (const node of run) element.removeChild(node);
    }
  }

  /** Takes all children out, and reuses the text nodes in order. So a node may get another's words, and spare nodes stay out. */
  function rebuild(element) {
    const [runs, spare] = [runsOf(element).map((run) => (Array.isArray(run) ? textOf(run) : run)), [...element.childNodes].filter(isText)];
    while (element.firstChild) element.firstChild.remove();
    for (const run of runs.filter(Boolean)) {
      if (run instanceof Element && run.textContent.trim() && !run.matches(EXCLUDED)) rebuild(run);
      element.append(run instanceof Node ? run : Object.assign(spare.shift(), { data: longer(run) }));
    }
  }

  function firefox(element) {
    const isInline = (inner) => inner instanceof HTMLElement && getComputedStyle(inner).display === 'inline';
    if ([...element.querySelectorAll('*')].every(isInline)) rebuild(element);
    else for (const node of [...element.childNodes].filter(isText)) node.data = longer(node.data);
  }

  function safari(element) {
    if (element.getClientRects().length === 0) return;
    for (const node of [...element.childNodes].filter((node) => isText(node) && needsWork(node.data))) node.replaceWith(longer(node.data));
  }

  const rewrite = { Chrome: chrome, Firefox: firefox, Safari: safari }[name];
  let timer;
  const observer = new MutationObserver(() => { timer ??= setTimeout(translate, 50); });
  function translate() {
    timer = undefined;
    for (const element of document.body.querySelectorAll('*')) {
      const hasWork = [...element.childNodes].some((node) => isText(node) && needsWork(node.data));
      if (hasWork && !element.closest(EXCLUDED)) rewrite(element);
    }
    observer.takeRecords();
  }
  observer.observe(document.body, { subtree: true, childList: true, characterData: true });
  addEventListener('translate-now', translate);
  if (name === 'Firefox') document.documentElement.lang = 'fr';
}

/** Runs `script` as a browser runs its translator: it shares the page's DOM, but not its prototypes. */
export async function runIsolated(page, script, argument) {
  const session = await page.context().newCDPSession(page);
  const { frameTree } = await session.send('Page.getFrameTree');
  const { executionContextId } = await session.send('Page.createIsolatedWorld', { frameId: frameTree.frame.id });
  const { exceptionDetails } = await session.send('Runtime.evaluate', { contextId: executionContextId, expression: `(${script})(${JSON.stringify(argument)})` });
  await session.detach();
  if (exceptionDetails) throw new Error(exceptionDetails.exception.description);
}

/** Makes the translator catch up, so that a test doesn't depend on its timer. */
export const translateNow = (page) => page.evaluate(() => dispatchEvent(new Event('translate-now')));

/** Translates the page now, and after each change until it is left. */
export async function startTranslator(page, name) {
  await runIsolated(page, imitate, name);
  await translateNow(page);
}
