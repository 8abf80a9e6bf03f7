// Keeps the reader's first answer to each prediction, and shows them on a chapter's last page (src/site/pages/takeaways.rs).
(() => {
  'use strict';

  const page = document.documentElement;

  // `Dialogue::prediction` describes the attribute (src/learning/content/dialogue.rs).
  new MutationObserver(() => {
    const [result, id, latest, rightAnswer] = page.dataset.prediction.split('|');
    if (!result || page.dataset.wall || browserStorage.predictions()[id]) return;
    // The reader may go back before the verdict, and answer again.
    const key = `netsplit.answer.${id}`;
    const answer = browserStorage.session.get(key) ?? latest;
    browserStorage.session.set(key, result === 'open' ? answer : null);
    if (result === 'open') return;
    const isRight = answer === latest ? result === 'right' : answer === rightAnswer;
    if (!browserStorage.addPredictions({ [id]: { answer, isRight, rightAnswer } })) browserStorage.reportUnsaved();
  }).observe(page, { attributeFilter: ['data-prediction'] });

  const score = /** @type {HTMLElement | null} */ (document.querySelector('p[data-score]'));
  if (!score) return;
  let [made, right] = [0, 0];

  function show() {
    const predictions = browserStorage.predictions();
    [made, right] = [0, 0];
    for (const item of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll('[data-predicted], [data-answer]'))) {
      const prediction = predictions[item.dataset.predicted ?? item.dataset.answer];
      if (!prediction) continue;
      const result = prediction.isRight ? 'right' : 'wrong';
      item.classList.add(result);
      item.hidden = false;
      if (item.dataset.answer) {
        // A question is recognised by its answers. The oldest entries have no right answer, and many scenes asked another question then.
        const isCurrent = [prediction.answer, prediction.rightAnswer]
          .every((answer) => answer === '' || `|${item.dataset.choices}|`.includes(`|${answer}|`));
        const correction = !prediction.isRight && prediction.rightAnswer ? ` The answer is “${prediction.rightAnswer}”.` : '';
        item.querySelector('span').hidden = !isCurrent;
        item.querySelector('b').textContent = isCurrent
          ? `You said “${prediction.answer}”, which was ${result}.${correction}`
          : `Your prediction in an earlier version of this scene was ${result}.`;
      } else {
        const link = item.querySelector('a');
        link.setAttribute('aria-label', `${link.textContent}: ${result}`);
        made += 1;
        right += Number(result === 'right');
      }
    }
    const review = right < made ? ' Select a scene to replay it. Only first tries count.' : '';
    score.textContent = made ? `You made ${made} prediction${made > 1 ? 's' : ''}, and got ${right} right.${review}` : 'Finish a scene, and your prediction will appear here.';
  }

  const button = /** @type {HTMLElement} */ (document.querySelector('[data-share]'));

  async function share() {
    const chapter = `chapter ${score.dataset.score} of Netsplit`;
    const text = `${made ? `I got ${right} of ${made} predictions right in` : 'Try'} ${chapter}, an interactive guide to distributed systems.`;
    const link = document.createElement('a');
    link.setAttribute('href', button.dataset.share);
    button.setAttribute('aria-live', 'polite');
    try {
      if (navigator.share) return await navigator.share({ text, url: link.href });
      await navigator.clipboard.writeText(`${text} ${link.href}`);
      button.textContent = 'Copied';
    } catch (error) {
      // The reader may simply have closed the share sheet.
      if (error.name !== 'AbortError') button.textContent = 'Please copy the link from the address bar';
    }
  }

  button.addEventListener('click', share);
  addEventListener('pageshow', show);
  show();
})();
