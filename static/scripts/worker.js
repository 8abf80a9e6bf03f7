// Starts a worker of the lab. It runs the page's own program (src/lab-page/state/worker/in_worker.rs).

/** @param {Error} error The page hears of an exception, but not of a rejected promise. */
function reportFailedDownload(error = new Error('A module of the worker did not load.')) {
  setTimeout(() => { throw error; });
}

importScripts('../netsplit-lab-page.js');
self.startModule({ module_or_path: new URL('../netsplit-lab-page_bg.wasm', self.location.href) }).catch(reportFailedDownload);

Object.assign(self, {
  reportFailedDownload,
  // The module calls this only for a task that has a script.
  async loadScriptEngine() {
    importScripts('engine.js');
    await globalThis.netsplitEngine.load((/** @type {string} */ path) => fetch(new URL(`../${path}`, self.location.href)));
  },
});
