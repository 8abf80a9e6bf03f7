// Runs the Makefile in a copy of the checkout. Compilers and package managers are small scripts there, so nothing is compiled or installed.

import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { after } from 'node:test';
import { fileURLToPath } from 'node:url';

export const root = fileURLToPath(new URL('../../../', import.meta.url));
export const scratch = mkdtempSync(join(tmpdir(), 'netsplit-'));
after(() => rmSync(scratch, { recursive: true }));

/**
 * @param {string} folder
 * @param {Record<string, string>} scripts the commands of each program
 */
export function writePrograms(folder, scripts) {
  for (const [name, commands] of Object.entries(scripts)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), `#!/usr/bin/env bash\nset -e\n${commands}\n`, { mode: 0o755 });
  }
}

/**
 * A copy of the checkout, alone in its parent folder, on a machine where `programs` come first on the PATH.
 * @param {Record<string, string>} programs
 */
export function machine(programs) {
  const home = mkdtempSync(join(scratch, 'home-'));
  const [bin, checkout] = [join(home, 'bin'), join(home, 'projects/Ada’s net split')];
  writePrograms(bin, { 'apt-get': 'exit 1', ...programs });
  const parts = ['.ci', '.github', 'Cargo.lock', 'Cargo.toml', 'LICENSE-APACHE', 'LICENSE-MIT', 'Makefile', 'docs/README.md', 'docs/use', 'docs/reference', 'src', 'static', 'index.html', 'tests/support', 'tests/wasm',
    'tests/browser/package-lock.json', 'tests/real-systems/package-lock.json'];
  // Nothing is compiled, and copying the Rust files would take most of a test's time.
  const filter = (path) => !path.endsWith('.rs');
  for (const part of parts) {
    cpSync(join(root, part), join(checkout, part), { recursive: true, filter });
  }
  // Without the settings of the make that runs these tests. Without a stdin too: given a socket, bash reads ~/.bashrc, which may change the PATH.
  const make = (/** @type {string[]} */ words, env = {}) =>
    spawnSync('make', words, { cwd: checkout, encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'], env: { PATH: `${bin}:${process.env.PATH}`, ...env } });
  return { home, checkout, make };
}

/** A machine on which cargo and npm write programs that write empty modules. Calls of cargo and netsplit-site are logged in `calls`. */
export function machineWithTools() {
  const tools = mkdtempSync(join(scratch, 'tools-'));
  writePrograms(tools, {
    netsplit: '',
    'netsplit-lab-page': '',
    'netsplit-site-frame': 'mkdir -p "$3/lab"; touch "$3/lab/index.html"',
    'netsplit-site': `[ "$1" != --cache ] || shift 2
    case $1 in
      --terms) echo "terms $2" >> calls; [ ! -e "$2/broken.toml" ]; echo packed ;;
      --assets) mkdir -p "$5/static"; cp -R static/pages/* static/styles/*.css static/styles/drawings "$4" "$5"; cp static/scripts/*.js static/images/*.svg "$5/static" ;;
      --pictures) echo pictures >> calls; mkdir -p "$4/stills"; touch "$4/stills" ;;
      --validate) echo validate "\${@:3}" >> calls; ! grep -rq wrong-claim static/scenes ;;
      *) echo pages >> calls; echo "$REPOSITORY_URL" > repository; mkdir -p "$4/lab"; for page in "$4"{,/lab}/index.html; do cp static/pages/ticket.html "$page"; done ;;
    esac`, // any page will do
    'netsplit-bindgen-tool': 'for to; do :; done; for name; do case $name in netsplit-*) touch "$to/$name"{.js,_bg.wasm}; esac; done; touch "$to/netsplit-loader.js"',
    'bin/wasm-opt': '',
    'bin/esbuild': '',
    'bin/tsc': 'echo tsc >> calls',
    'bin/eslint': 'echo eslint >> calls',
  });
  const built = machine({
    cargo: `[ "$1" != metadata ] || exec echo '{ "packages": [] }'
      echo "cargo $*" >> calls
      to=\${CARGO_TARGET_DIR:-target}/debug
      [[ $* != *'--profile full'* ]] || to=\${to%debug}full
      [[ $* != *--target-dir* ]] || to=\${to%debug}tools/debug
      [[ $* != *--release*netsplit-cli ]] || to=target/release
      case $1 in
        build) mkdir -p "$to"
          for tool in '${tools}'/netsplit*; do
            name=\${tool##*/}
            [[ "\${*/netsplit-cli/netsplit} " != *" $name "* ]] || [ -e "$to/$name" ] || cp "$tool" "$to"
          done ;;
        test) echo "seeds $NETSPLIT_SEED_PERCENT" >> calls
          case $* in
            *--doc*|*--include-ignored*) echo 'test result: ok. 3 passed; 0 failed; 0 ignored; 0 measured' ;;
            *--ignored*) echo 'test result: ok. 1 passed; 0 failed; 0 ignored; 0 measured'; [ ! -e failing-script ] ;;
            *) printf 'test %s\\n' 'a::long ... ignored, slow' 'a::script ... ignored, needs Node' 'result: ok. 1 passed; 0 failed; 2 ignored; 0 measured'
              [ ! -e failing-test ] ;;
          esac ;;
        run) '${tools}/netsplit-bindgen-tool' "$@" ;;
      esac`,
    'wasm-opt': 'echo wasm-opt version 121',
    npm: `mkdir -p "$3/node_modules" && cp -R '${tools}/bin' "$3/node_modules/.bin" && touch "$3/node_modules/.package-lock.json"
      mkdir -p "$3/node_modules/quickjs-wasi" && touch "$3/node_modules/quickjs-wasi/"{quickjs.wasm,LICENSE}
      mkdir -p "$3/node_modules/@codemirror/view" && touch "$3/node_modules/@codemirror/view/LICENSE"`,
  });
  mkdirSync(join(built.checkout, '.tools'));
  writeFileSync(join(built.checkout, '.tools/wasm32-auto'), 'native');
  return built;
}
