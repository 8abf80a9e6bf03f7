// Drives Firefox over WebDriver BiDi, which it has built in.

import { once } from 'node:events';

import { isInstalled } from './processes.mjs';
import { inTime } from './waiting.mjs';

const program = ['firefox-esr', 'firefox'].find(isInstalled);

/** Remote control turns off updates and most services. The rest can only reach the proxy, which refuses them. */
const preferences = (proxyPort) => ({
  'ui.prefersReducedMotion': 1,
  'browser.newtabpage.enabled': false,
  'browser.startup.page': 0,
  'browser.translations.enable': false,
  'datareporting.policy.dataSubmissionEnabled': false,
  'dom.ipc.processPrelaunch.enabled': false,
  'fission.autostart': false,
  'network.captive-portal-service.enabled': false,
  'network.connectivity-service.enabled': false,
  'network.dns.disabled': true,
  'network.trr.mode': 5,
  'network.proxy.type': 1,
  'network.proxy.http': '127.0.0.1',
  'network.proxy.http_port': proxyPort,
  'network.proxy.ssl': '127.0.0.1',
  'network.proxy.ssl_port': proxyPort,
  'network.proxy.allow_bypass': false,
  'network.proxy.failover_direct': false,
});

async function connect(address) {
  const socket = new WebSocket(address);
  await inTime(once(socket, 'open'), 'the connection');
  const pending = [];
  socket.addEventListener('message', ({ data }) => {
    const { id, result, error, message } = JSON.parse(data);
    if (error) pending[id]?.reject(new Error(`${error}: ${message}`));
    else pending[id]?.resolve(result);
  });
  return (method, params) => inTime(new Promise((resolve, reject) => {
    socket.send(JSON.stringify({ id: pending.push({ resolve, reject }) - 1, method, params }));
  }), method);
}

async function start(home, proxyPort) {
  home.write('profile/user.js', Object.entries(preferences(proxyPort)).map(([name, value]) => `user_pref("${name}", ${JSON.stringify(value)});\n`).join(''));
  home.start([program, '--headless', '--no-remote', '--profile', `${home.path}/profile`, '--remote-debugging-port', '0'], { env: { MOZ_CRASHREPORTER_DISABLE: '1' } });
  const send = await connect(`${await home.printed(/listening on (ws:\S+)\n/)}/session`);
  const { capabilities } = await send('session.new', { capabilities: {} });
  const { context } = await send('browsingContext.create', { type: 'tab' });
  return {
    version: capabilities.browserVersion,
    navigate: (url) => send('browsingContext.navigate', { context, url, wait: 'complete' }),
    resize: (viewport) => send('browsingContext.setViewport', { context, viewport }),
    act: (actions) => send('input.performActions', { context, actions }),
    screenshot: async () => Buffer.from((await send('browsingContext.captureScreenshot', { context })).data, 'base64'),
    async evaluate(expression) {
      const { result, exceptionDetails } = await send('script.evaluate', { expression, target: { context }, awaitPromise: true });
      if (exceptionDetails) throw new Error(exceptionDetails.text);
      return result.value;
    },
  };
}

export const firefox = { name: 'Firefox', packages: 'firefox-esr', isInstalled: Boolean(program), start };
