// A gesture always has a visible effect, however the run came to be paused.

import { readFileSync } from 'node:fs';

import { assertClean, assertGood, closePage, hurry, openPage, useSite } from '../support/harness.mjs';
import { centre, control, drag, linkOf, play, settled } from '../support/lab.mjs';
import { sample, test } from '../support/tiers.mjs';
import { expect } from '../support/timing.mjs';

const site = useSite();
// Reduced motion would count as a press of Pause.
const VISITOR = { newcomer: true, reducedMotion: 'no-preference', viewport: { width: 1280, height: 720 } };

const meter = (page, name) => page.locator(`[data-meter="${name}"]`);
const expectPlaying = (page, isPlaying) => expect(page.locator('#stage')).toHaveAttribute('data-playing', String(isPlaying));
const cutAshburnLondon = (page) => page.locator('[data-link="n1-n2"]').press('Enter');

async function dragTokyo(page) {
  await settled(page);
  const tokyo = await centre(page.locator('[data-site="Tokyo"] text').first());
  await drag(page, tokyo, { x: tokyo.x + 60, y: tokyo.y + 200 });
}

for (const pauses of sample('ways to pause a render', ['never', 'always'], (pauses) => pauses === 'always')) {
  test(`the meters follow a drag after a reload (render pauses: ${pauses})`, async () => {
    const page = await openPage(site.browser, site.url, { ...VISITOR, pauses });
    await expectPlaying(page, true);
    await control(page, 'share').click();
    await control(page, 'link').press('Escape');
    await expect(control(page, 'link')).toHaveCount(0);
    await expectPlaying(page, false);
    await page.reload();
    await hurry(page, 5);
    await expectPlaying(page, false);
    await dragTokyo(page);
    await expectPlaying(page, true);
    await expect(meter(page, 'latency').locator('[data-latency="writes"] .meter-before')).toContainText('before');
    assertClean(page);
    await closePage(page);
  });
}

test('a link opens paused, and after Pause, the meters of the lab and of an embed offer to play', async () => {
  const link = linkOf(readFileSync(new URL('../../../static/runs/replication/three-cities.toml', import.meta.url), 'utf8'), 8000);
  for (const [route, viewport] of [['lab', VISITOR.viewport], ['embed', { width: 390, height: 480 }]]) {
    const page = await openPage(site.browser, `${site.url}#/${route}/${link}`, { ...VISITOR, viewport });
    await page.waitForSelector('[data-replaying="false"]');
    await expectPlaying(page, false);
    await play(page, true);
    await play(page, false);
    await cutAshburnLondon(page);
    await expect(control(page, 'meters-play')).toBeVisible();
    await expectPlaying(page, false);
    await assertGood(page, '.meter-list');
    await hurry(page, 5);
    await control(page, 'meters-play').press('Enter');
    await expect(control(page, 'play')).toBeFocused();
    await expect(meter(page, 'latency').locator('[data-latency="writes"] .meter-now')).toContainText('stalled');
    assertClean(page);
    await closePage(page);
  }
});
