// Checks that headings, numbers and charts don't overlap.

import { overlappingTexts } from '../support/harness.mjs';

/** Runs in the page. A chart's own labels may be inside it, but no heading, number or other chart. */
function misplacedCharts() {
  const CHARTS = '.meter-strip, .meter-axis, [data-chart] > svg, .slider-stage svg, .question-figure, .sd-view';
  const TEXTS = 'h1, h2, h3, .meter-now, .sl-value';
  const SLACK_PX = 3;
  const shown = (selector) => [...document.querySelectorAll(selector)].filter((element) => element.checkVisibility({ visibilityProperty: true }));
  const name = (element) => element.matches(TEXTS)
    ? `“${element.textContent}”`
    : `the chart “${element.closest('[data-meter]')?.dataset.meter ?? element.getAttribute('class')}”`;
  const problems = [];
  const charts = shown(CHARTS).filter((chart) => !chart.ownerSVGElement);
  for (const [index, chart] of charts.entries()) {
    const a = chart.getBoundingClientRect();
    for (const other of [...charts.slice(index + 1), ...shown(TEXTS)].filter((other) => !chart.contains(other))) {
      const b = other.getBoundingClientRect();
      const shared = Math.min(Math.min(a.right, b.right) - Math.max(a.left, b.left), Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top));
      if (shared > SLACK_PX) problems.push(`${name(chart)} and ${name(other)}`);
    }
    const meter = chart.closest('[data-meter]')?.getBoundingClientRect();
    if (!meter || meter.width <= 1) continue;
    if (a.bottom > meter.bottom + SLACK_PX) problems.push(`${name(chart)} sticks out of its meter`);
    if (a.height <= SLACK_PX) problems.push(`${name(chart)} has no height`);
  }
  const sideways = document.documentElement.scrollWidth - innerWidth;
  return sideways > 0 ? [...problems, `the page scrolls sideways by ${sideways} pixels`] : problems;
}

/** One description for each overlap. Texts are compared only inside `within`. */
export const overlaps = async (page, within) => [...(await page.evaluate(misplacedCharts)), ...(await overlappingTexts(page, within))];
