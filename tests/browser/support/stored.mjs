// The frozen contents of browsers' local storage, by key, and other things that earlier releases wrote.

import { readFileSync } from 'node:fs';

const read = (name) => readFileSync(new URL(`../../stored/${name}`, import.meta.url), 'utf8');
const lines = read('local_storage.tsv').split('\n');

export const LOCAL_STORAGE = Object.fromEntries(lines.filter((line) => line.includes('\t')).map((line) => line.replaceAll('\\n', '\n').split('\t')));

/** A browser that three students shared, and the file that it exported. Commit c44e4007 wrote both, so never regenerate them. */
export const SHARED_BROWSER = { storage: JSON.parse(read('shared_browser.json')), file: read('shared_browser.txt') };

export const ASSIGNED_EXERCISE =
  'exercises/survive-a-crash/#assignment=2.vLEvTvJpTU88LPzeSugTXEEbRzy8Cd17FRZJUjeglAqIJq_A3FG1XvO0emcJ2zgidjcEPNosJAySkSQ!exercise.survive-a-crash';
