// The switch for a scene's single-key shortcuts, which speech input can trigger by accident (WCAG 2.1.4). The lab shares the setting.
(() => {
  'use strict';

  const KEY = 'netsplit.shortcuts';
  const box = document.querySelector('input[data-control="scene-shortcuts"]');
  if (!box) return;
  box.checked = browserStorage.local.get(KEY) !== 'off';
  box.addEventListener('change', () => {
    if (!browserStorage.local.set(KEY, box.checked ? 'on' : 'off')) browserStorage.reportUnsaved();
  });
})();
