// Reads and writes the few parts of WebAssembly's binary format that the build's scripts need.

const CODE_SECTION = 10;

/** The sections of a WebAssembly module: their ids, their bounds, and readers that begin behind their lengths. */
export function* sections(bytes) {
  for (let at = 8; at < bytes.length; ) {
    const head = new Reader(bytes, at + 1);
    const length = head.number();
    yield { id: bytes[at], start: at, reader: new Reader(bytes, head.at), end: head.at + length };
    at = head.at + length;
  }
}

class Reader {
  constructor(bytes, at) {
    this.bytes = bytes;
    this.at = at;
  }

  number() {
    let value = 0;
    for (let shift = 0; ; shift += 7) {
      const byte = this.bytes[this.at++];
      value += (byte & 127) * 2 ** shift;
      if (byte < 128) return value;
    }
  }

  text() {
    const length = this.number();
    this.at += length;
    return this.bytes.toString('utf8', this.at - length, this.at);
  }
}

/** @param {Buffer} bytes */
const imports = (bytes) => WebAssembly.Module.imports(new WebAssembly.Module(new Uint8Array(bytes)));

/**
 * The functions that a module defines. Their indices come after those of the imported functions.
 * @param {Buffer} bytes
 * @returns {{ index: number, body: Buffer }[]}
 */
export function functions(bytes) {
  const reader = [...sections(bytes)].find(({ id }) => id === CODE_SECTION)?.reader;
  if (!reader) return [];
  const imported = imports(bytes).filter(({ kind }) => kind === 'function').length;
  return Array.from({ length: reader.number() }, (_, place) => {
    const length = reader.number();
    reader.at += length;
    return { index: imported + place, body: bytes.subarray(reader.at - length, reader.at) };
  });
}

/** @type {(value: number) => Buffer} */
export const number = (value) => Buffer.from(value < 128 ? [value] : [(value & 127) | 128, ...number(value >>> 7)]);

/** A text or the content of a section, preceded by its length. */
export function sized(/** @type {(Buffer | string)[]} */ ...parts) {
  const content = Buffer.concat(parts.map((part) => Buffer.from(part)));
  return Buffer.concat([number(content.length), content]);
}
