// Fetches the lab's later modules. The cutter puts this file before the loader that wasm_split generates.

/** @type {Map<string, Promise<ArrayBuffer>>} */
const downloads = new Map();

/**
 * Fetches a file once. A failure isn't remembered, so the next call tries again.
 * @param {string} file
 */
export function fetchFile(file) {
  if (!downloads.has(file)) {
    // The page names the folder, because scripts in the single file have no address.
    const download = fetch((document.documentElement.dataset.files ?? '') + file).then(async (response) => {
      const bytes = await response.arrayBuffer();
      // A missing file, or a captive portal, answers with a page.
      if (new TextDecoder().decode(bytes.slice(0, 4)) !== '\0asm') throw new Error(`${file} isn't WebAssembly (status ${response.status})`);
      return bytes;
    });
    download.catch(() => downloads.delete(file));
    downloads.set(file, download);
  }
  return downloads.get(file);
}

/** @type {Promise<WebAssembly.Module> | undefined} */
let smallChunks;

/** @param {string} name */
export async function smallChunk(name) {
  const bytes = await fetchFile('netsplit-small-chunks.wasm');
  smallChunks ??= WebAssembly.compile(bytes);
  return WebAssembly.Module.customSections(await smallChunks, name)[0];
}

/**
 * A shared link ends with the names of its modules, as in `#/lab/CODE?raft&sharding`. This script runs while the first module is
 * still downloading, so they arrive in parallel with it.
 * @param {Map<string, string[]>} files the files of each module
 */
export function fetchNamedInLink(files) {
  const [, names = ''] = /^#\/(?:lab|embed)\/[^?]*\?(.*)/.exec(location.hash) ?? [];
  for (const file of names.split('&').flatMap((name) => files.get(name) ?? [])) fetchFile(file);
}
