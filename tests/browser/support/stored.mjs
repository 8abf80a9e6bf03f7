// The frozen contents of a browser's local storage, by key.

import { readFileSync } from 'node:fs';

const lines = readFileSync(new URL('../../stored/local_storage.tsv', import.meta.url), 'utf8').split('\n');

export const LOCAL_STORAGE = Object.fromEntries(lines.filter((line) => line.includes('\t')).map((line) => line.replaceAll('\\n', '\n').split('\t')));
