// Runs in a page that isn't fully built yet: keeps the build's status current, and reloads once the page is ready.
// That page is either waiting.html, or a page of the site whose text can be read already.

const POLL_MS = 1000;

/** Its styles are set by script, because the policy of the site's pages forbids inline styles. */
function addBanner() {
  const banner = Object.assign(document.createElement('p'), { id: 'build-status' });
  banner.style.cssText = 'position: fixed; inset: auto 0 0; z-index: 1000; max-width: none; margin: 0; padding: 10px 20px;'
    + 'background: #222; color: #fff; font: 15px/1.4 system-ui, sans-serif; text-align: center';
  return document.body.appendChild(banner);
}

const line = document.getElementById('build-status') ?? addBanner();
const hasText = !document.getElementById('no-pages');

async function poll() {
  try {
    const { status, hasPages } = await (await fetch(`/build-status${location.pathname}`)).json();
    // Reloading keeps the address, so a link to a run still opens that run.
    if (!status || hasPages !== hasText) return location.reload();
    line.textContent = hasText ? `${status} Meanwhile, you can read the chapters and the glossary.` : status;
  } catch {
    line.textContent = 'The server is not responding. Is “make serve” still running?';
  }
  setTimeout(poll, POLL_MS);
}

poll();
