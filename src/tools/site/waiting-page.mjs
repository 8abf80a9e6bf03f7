// Runs in a page that isn't fully built yet: keeps the build's status current, and reloads once the page is ready.
// That page is either waiting.html, or a page of the site whose text can be read already.

const POLL_MS = 1000;

/** Its styles are set by script, because the policy of the site's pages forbids inline styles. */
function addBanner() {
  const banner = document.createElement('p');
  banner.style.cssText = 'position: fixed; inset: auto 0 0; z-index: 1000; max-width: none; margin: 0; padding: 10px 20px;'
    + 'background: #222; color: #fff; font: 15px/1.4 system-ui, sans-serif; text-align: center';
  const status = Object.assign(document.createElement('span'), { id: 'build-status' });
  const link = Object.assign(document.createElement('a'), { href: '/lab/', textContent: 'open the lab' });
  link.style.cssText = 'color: inherit; text-decoration: underline';
  banner.append(status, ' Meanwhile, you can read the chapters or ', link, '.');
  document.body.append(banner);
  return status;
}

const line = document.getElementById('build-status') ?? addBanner();
const hasText = !document.getElementById('no-pages');

async function poll() {
  try {
    const { status, hasPage, labStatus } = await (await fetch(`/build-status${location.pathname}`)).json();
    // Reloading keeps the address, so a link to a run still opens that run.
    if (!status || hasPage !== hasText) return location.reload();
    line.textContent = status;
    if (!hasText) {
      // The two are the same on the lab's own page, and after a failure.
      document.getElementById('lab-offer').hidden = labStatus === status;
      document.getElementById('lab-status').textContent = labStatus || 'It is ready to use.';
    }
  } catch {
    line.textContent = 'The server is not responding. Is “make serve” still running?';
  }
  setTimeout(poll, POLL_MS);
}

poll();
