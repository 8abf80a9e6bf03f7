// What the open page runs besides itself while somebody works on the site (live.mjs). A page that is about to go puts its run
// into the address first.

const news = new EventSource('/live');
news.addEventListener('style', () => {
  for (const sheet of document.querySelectorAll('link[rel=stylesheet]')) sheet.href = `${sheet.href.split('?')[0]}?${Date.now()}`;
});
news.addEventListener('page', () => location.reload());
