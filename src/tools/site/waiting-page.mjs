// Runs in waiting.html: keeps the build's status current, and reloads once the requested page is ready.

const POLL_MS = 1000;

/** @param {string} page its address within the site */
const statusOf = async (page) => (await fetch(`/build-status/${page}`)).text();

async function poll() {
  const line = document.getElementById('build-status');
  try {
    const status = await statusOf(location.pathname.slice(1));
    // Reloading keeps the address, so a link to a run still opens that run.
    if (!status) return location.reload();
    line.textContent = status;
    document.getElementById('meanwhile').hidden = Boolean(await statusOf(''));
  } catch {
    line.textContent = 'The server is not responding. Is “make serve” still running?';
  }
  setTimeout(poll, POLL_MS);
}

poll();
