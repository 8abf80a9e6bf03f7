// Plays a part of a card on the lab's cluster, in a frame: “Go deeper”, or a main part that isn't drawn. The lab loads only then.
// The two pages talk by messages (src/lab-page/teach/guided/part.rs), sent to any origin because the single file has none.
(() => {
  'use strict';

  const FRAME = 'netsplit-part';
  const page = document.documentElement;

  /**
   * Page Up and Page Down work as in a drawn scene, wherever the focus is.
   * @param {(key: string) => void} press
   */
  function onClicker(press) {
    addEventListener('keydown', (event) => {
      const isShown = window.name === FRAME || page.hasAttribute('data-part');
      if (!isShown || !/^Page(Up|Down)$/.test(event.key)) return;
      event.preventDefault();
      press(event.key);
    });
  }

  function insideTheFrame() {
    addEventListener('click', ({ target }) => {
      const link = target instanceof Element && target.closest('a');
      // If the scene is embedded, a link must not replace the other site's page.
      if (link && !link.target) Object.assign(link, { target: parent === top ? '_top' : '_blank', rel: 'noopener' });
    }, true);
    addEventListener('message', ({ source, data }) => {
      if (source === parent && /^(show|hide)-caption$/.test(data)) page.toggleAttribute('data-takeaway', data === 'hide-caption');
    });
    onClicker((key) => parent.postMessage(key, '*'));
  }

  if (window.name === FRAME && parent !== window) return insideTheFrame();
  const place = /** @type {HTMLElement | null} */ (document.querySelector('#part'));
  if (!place) return;
  const asked = () => (location.hash === '#deeper' && place.dataset.deeper) || place.dataset.main;
  // A presentation plays this part itself, without a frame (src/lab-page/teach/present/scene.rs). Slides name every such scene under chapter 1.
  if (window.name === 'netsplit-wall' && asked()) return parent.postMessage(`#/chapter/1/${asked().split('/').pop()}`, '*');

  const steps = document.querySelector('#part-steps');
  const labLink = document.querySelector('#open-in-lab');
  const back = Object.assign(document.createElement('button'), { textContent: 'Previous step' });
  const label = document.createElement('span');
  const marks = Object.assign(document.createElement('span'), { className: 'marks' });
  const again = Object.assign(document.createElement('button'), { textContent: 'Start over' });
  back.dataset.control = 'previous-step';
  again.dataset.control = 'start-over';
  marks.setAttribute('aria-hidden', 'true');

  /** @type {HTMLIFrameElement | undefined} */
  let frame;
  /** @type {string | undefined} */
  let shown;
  let progress = { step: 1, count: 1, canGoBack: false };
  let [stepsSoFar, isRevisit] = ['', false];
  /** The drawn scene's end card, which comes back when the reader leaves “Go deeper”. */
  let drawn = { isAtEnd: false, lab: '' };

  /** @param {string} command */
  const tell = (command) => frame?.contentWindow.postMessage(command, '*');
  const isAtEnd = () => page.hasAttribute('data-end');

  // An embed always starts at its beginning.
  const session = page.hasAttribute('data-embed') ? undefined : browserStorage.session;
  const placeKey = () => `netsplit.part.${shown.split('/').pop()}`;
  const savePlace = () => session?.set(placeKey(), `${isAtEnd()} ${stepsSoFar}`);

  function showSteps() {
    const { step, count, canGoBack } = progress;
    const words = shown === place.dataset.deeper ? `Go deeper: step ${step} of ${count}` : `Step ${step} of ${count}`;
    label.textContent = isAtEnd() ? 'Done' : words;
    label.dataset.step = String(step);
    // A disabled button would lose the focus.
    if (!canGoBack && document.activeElement === back) frame.focus();
    back.disabled = !canGoBack;
    const mark = (/** @type {unknown} */ _, /** @type {number} */ index) => Object.assign(document.createElement('i'), { className: index < step ? 'reached' : '' });
    marks.replaceChildren(...Array.from({ length: count }, mark));
    if (!back.isConnected) steps.append(back, label, marks);
    steps.lastChild.replaceWith(isAtEnd() ? again : marks);
  }

  /** @param {boolean} isShown */
  function showEndCard(isShown) {
    page.toggleAttribute('data-end', isShown);
    savePlace();
    tell(isShown ? 'hide-caption' : 'show-caption');
    showSteps();
    (isShown ? /** @type {HTMLElement} */ (document.querySelector('#end-card')) : frame).focus({ preventScroll: true });
    // On a phone, the link to the next scene covers the bottom of the screen.
    const takeaway = document.querySelector('.lesson-learned')?.getBoundingClientRect().bottom ?? 0;
    if (innerWidth <= 640) scrollTo(0, isShown ? scrollY + takeaway + 64 - innerHeight : 0);
  }

  /** @param {string} key */
  function press(key) {
    if (!isAtEnd()) tell(key === 'PageUp' ? 'previous-step' : 'next-step');
    else if (key === 'PageUp') showEndCard(false);
    else if (!page.hasAttribute('data-embed')) /** @type {HTMLElement} */ (document.querySelector('#end-card .onward:not([hidden])')).click();
  }

  /** @param {Event} [event] is missing when the page loads */
  function show(event) {
    const address = asked();
    if (address === shown) return;
    if (!shown) drawn = { isAtEnd: isAtEnd(), lab: labLink.getAttribute('href') };
    shown = address;
    page.toggleAttribute('data-part', Boolean(address));
    page.toggleAttribute('data-end', !address && drawn.isAtEnd);
    labLink.setAttribute('href', drawn.lab);
    document.querySelector('#end-card [href="#deeper"]')?.toggleAttribute('hidden', address === place.dataset.deeper);
    steps.replaceChildren();
    place.replaceChildren();
    frame = undefined;
    if (!address) return;
    // As in a drawn scene, the mark tells a reload or the Back button from a new visit.
    isRevisit = history.state === true;
    history.replaceState(true, '');
    frame = Object.assign(document.createElement('iframe'), { name: FRAME, title: 'The scene on a simulated cluster' });
    frame.setAttribute('src', address);
    place.append(frame);
    // The link that led here is hidden now.
    if (event) frame.focus();
  }

  addEventListener('message', ({ source, data }) => {
    if (source !== frame?.contentWindow) return;
    const [kind, ...rest] = String(data).split(' ');
    if (kind === 'ready') {
      tell(`resume ${isRevisit} ${session?.get(placeKey()) ?? 'false '}`);
    } else if (kind === 'place') {
      stepsSoFar = rest[0];
      savePlace();
    } else if (kind === 'prediction') {
      // predictions.js watches the attribute.
      page.dataset.prediction = rest.join(' ');
    } else if (kind === 'step') {
      progress = { step: Number(rest[0]), count: Number(rest[1]), canGoBack: rest[2] === 'true' };
      showSteps();
    } else if (kind === 'end') {
      labLink.setAttribute('href', page.dataset.root + rest[0]);
      showEndCard(true);
    } else if (kind === 'PageUp' || kind === 'PageDown') {
      press(kind);
    }
  });
  back.addEventListener('click', () => press('PageUp'));
  again.addEventListener('click', () => {
    tell('start-over');
    showEndCard(false);
  });
  onClicker(press);
  addEventListener('hashchange', show);
  show();
})();
