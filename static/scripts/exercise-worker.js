// Starts the worker that runs an exercise's tests. It has the same module as the page (src/learning/workbench-page/worker.rs).
importScripts('../netsplit-course.js', 'engine.js');
(() => {
  'use strict';

  const ready = Promise.all([
    self.startModule({ module_or_path: new URL('../netsplit-course_bg.wasm', self.location.href) }),
    globalThis.netsplitEngine.load((/** @type {string} */ path) => fetch(`../${path}`)),
  ]);
  addEventListener('message', ({ data }) => {
    // The page hears of an exception, but not of a rejected promise.
    ready.then(() => runTests(data)).catch((error) => setTimeout(() => { throw error; }));
  });
})();
