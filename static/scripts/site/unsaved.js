// Warns the reader, once on each page, when the browser has refused to store their work. Scripts and
// src/support/browser send the event. The lab has notices of its own.
addEventListener('netsplit-unsaved', () => {
  // An embed or a slide doesn't promise to keep anything.
  if (parent !== window || document.documentElement.matches('[data-embed], [data-wall]')) return;
  const [warning, text, close] = ['div', 'p', 'button'].map((name) => document.createElement(name));
  text.textContent = 'Your work isn’t being saved, because this browser’s storage is full or turned off.';
  close.textContent = 'Close';
  close.addEventListener('click', () => warning.remove());
  warning.className = 'unsaved';
  warning.setAttribute('role', 'alert');
  warning.append(text, close);
  document.querySelector('.site-header').after(warning);
}, { once: true });
