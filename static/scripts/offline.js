// offline.html: the only page that registers the service worker (keeper.js), and only when it is asked to.
(() => {
  'use strict';

  const folder = new URL('./', location.href).href;
  // The installed app starts here, because Safari gives it a storage of its own, which is empty at first.
  const isLaunch = location.search === '?installed';

  try {
    document.documentElement.dataset.theme = localStorage.getItem('netsplit.theme') || '';
  } catch {
    // Storage may be switched off; the system's theme is a fine answer.
  }

  function show(state) {
    for (const part of document.querySelectorAll('[data-when]')) part.toggleAttribute('hidden', !part.dataset.when.split(' ').includes(state));
    if (isLaunch && (state === 'kept' || state === 'waiting')) location.replace('./');
    return state;
  }

  // Other sites on this host may have workers and caches too.
  const registered = async () => (await navigator.serviceWorker.getRegistrations()).find(({ scope }) => scope === folder);
  const ownCaches = async () => (await caches.keys()).filter((name) => name.startsWith(`netsplit ${folder} `));

  // keeper.js marks an incomplete copy with a second cache.
  async function copies() {
    const names = await ownCaches();
    return names.filter((name) => !name.endsWith(' unfinished') && !names.includes(`${name} unfinished`));
  }

  async function countFiles() {
    let count = 0;
    for (const name of await ownCaches()) count += (await (await caches.open(name)).keys()).length;
    return count;
  }

  /** The number of saved files when this page last started to save. */
  let filesAtStart = Infinity;

  // Shows how things stand, now and whenever they change.
  async function watch(registration) {
    const saved = await copies();
    const { installing, waiting, active } = registration;
    const again = () => watch(registration);
    registration.onupdatefound = again;
    const coming = [installing, waiting].filter((worker) => worker && worker.state !== 'redundant');
    for (const worker of coming) worker.onstatechange = again;
    if (active && saved.length > 0) return show(waiting && saved.length > 1 ? 'waiting' : 'kept');
    if (coming.length > 0) return show('saving');
    // An attempt that saved some files was interrupted, so another will get further.
    const count = await countFiles();
    if (count > filesAtStart) return keep();
    return show(active && count === 0 ? 'absent' : 'failed');
  }

  async function keep() {
    show('saving');
    try {
      filesAtStart = await countFiles();
      const kept = (await copies()).length > 0 && (await registered());
      // At its old address, a worker that has lost its copy would come back without one.
      await watch(kept || (await navigator.serviceWorker.register(`service-worker.js?${Date.now()}`)));
      if (navigator.storage) navigator.storage.persist();
    } catch {
      show('failed');
    }
  }

  async function remove() {
    const registration = await registered();
    if (registration) {
      for (const worker of [registration.installing, registration.waiting, registration.active]) if (worker) worker.onstatechange = null;
      await registration.unregister();
    }
    // Newest first, so that an incomplete copy goes before its mark.
    for (const name of (await ownCaches()).reverse()) await caches.delete(name);
  }

  function offerToInstall() {
    const button = document.querySelector('button#install');
    const how = document.querySelector('#how');
    const byMenu = how.textContent;
    const say = (words, isOffered = false) => {
      how.textContent = words;
      button.hidden = !isOffered;
    };
    const sayInstalled = () => say('Netsplit is installed. You’ll find it among your apps.');
    if (matchMedia('(display-mode: standalone)').matches) sayInstalled();
    addEventListener('beforeinstallprompt', (/** @type {Event & { prompt(): void }} */ offer) => {
      offer.preventDefault();
      say('Give Netsplit its own icon and window. This saves it here too.', true);
      button.onclick = () => {
        offer.prompt();
        say(byMenu); // an offer works only once
      };
    });
    addEventListener('appinstalled', () => {
      sayInstalled();
      keep();
    });
  }

  document.addEventListener('DOMContentLoaded', async () => {
    if (document.documentElement.dataset.single) return show('single');
    document.querySelector('#keep').addEventListener('click', keep);
    document.querySelector('#remove').addEventListener('click', () => remove().then(() => show('absent')));
    offerToInstall();
    try {
      const registration = await registered();
      const isInterrupted = (await ownCaches()).length > 0;
      const state = registration ? await watch(registration) : show(isInterrupted ? 'failed' : 'absent');
      if (isLaunch && (state === 'absent' || state === 'failed')) keep();
      else if (registration) registration.update().catch(() => { /* Without a network, the saved version stays. */ });
    } catch {
      show('unable');
    }
  });
})();
