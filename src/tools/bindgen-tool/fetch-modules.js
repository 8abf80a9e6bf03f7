// Fetches the lab's later modules, on the page and in its workers. The cutter puts this file before the loader that wasm_split generates.

const isWorker = typeof document === 'undefined';
// The page names the folder, because scripts in the single file have no address. A worker's script is in static/.
const folder = isWorker ? '../' : document.documentElement.dataset.files ?? '';

/** @type {Map<string, Promise<WebAssembly.Module>>} */
const modules = new Map();

/**
 * Compiles during the download, unless the host doesn't know the type of .wasm. A captive portal's page fails to compile.
 * @param {Response} response
 */
async function compile(response) {
  const isTyped = response.headers.get('Content-Type') === 'application/wasm';
  return isTyped ? WebAssembly.compileStreaming(response) : WebAssembly.compile(await response.arrayBuffer());
}

/**
 * Loads a file once. A failure isn't remembered, so the next call tries again.
 * @param {string} file
 */
export function loadFile(file) {
  if (!modules.has(file)) {
    const module = isWorker ? fetch(folder + file).then(compile) : netsplitDownloads.get(folder + file, compile);
    module.catch(() => modules.delete(file));
    modules.set(file, module);
  }
  return modules.get(file);
}

/** @param {string} name */
export async function smallChunk(name) {
  return WebAssembly.Module.customSections(await loadFile('netsplit-small-chunks.wasm'), name)[0];
}

/** @param {string} file */
async function prefetchFile(file) {
  const module = await netsplitDownloads.prefetch(folder + file, compile, () => modules.get(file));
  modules.set(file, Promise.resolve(module));
}

/** @param {Map<string, string[]>} files the files of each module */
export function startLoader(files) {
  const filesOf = (/** @type {string[]} */ names) => [...new Set(names.flatMap((name) => files.get(name) ?? []))];
  /** @type {(load: (file: string) => Promise<unknown>) => (names: string) => Promise<unknown>} */
  const forModules = (load) => (names) => Promise.all(filesOf(names.split(' ')).map(load));
  // src/lab-page/shell/modules.rs calls these.
  Object.assign(self, { prefetchLabModules: forModules(prefetchFile), downloadLabModules: forModules(loadFile) });

  // This script runs while the first module is still loading, so these arrive in parallel with it. A shared link ends with the
  // names of its modules, as in `#/lab/CODE?raft&sharding`. A watched key has a module too.
  const [, named = ''] = /^#\/(?:lab|embed)\/[^?]*\?(.*)/.exec(location.hash) ?? [];
  const names = named.split('&').map((part) => (/^key=(?!none)/.test(part) ? 'watch' : part));
  for (const file of filesOf(names)) loadFile(file);
}
