// What open pages ask of the server: recorded in a browser, one page after the other, so that it is not slowed down by others.
import { opened, visitor } from './browser.mjs';

/** Only what a page asks while it stays open is kept, not what it needs to open, which takes long on a busy server. */
const SETTLE_MS = 3_000;
/** As long as it takes until a page has asked everything again, how the server is included. */
const RECORDED_MS = 5_000;

/** Requests to `/v2` with the times at which they were sent, from the beginning of the recording. */
export async function recordPage(browser, url) {
  const context = await visitor(browser);
  const { page, session } = await opened(context, url, 'main h1, main h2');
  await page.waitForTimeout(SETTLE_MS);
  const began = performance.now();
  const requests = [];
  page.on('request', (request) => {
    const { pathname, search } = new URL(request.url());
    if (!pathname.startsWith('/v2/')) return;
    const heardEvent = request.headers()['grevy-event'] !== undefined;
    const atMs = performance.now() - began;
    requests.push({
      atMs,
      method: request.method(),
      path: pathname + search,
      body: request.postData(),
      heardEvent,
    });
  });
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  const taskMs = async () => {
    const { metrics } = await session.send('Performance.getMetrics');
    return metrics.find(({ name }) => name === 'TaskDuration').value * 1_000;
  };
  const before = await taskMs();
  await page.waitForTimeout(RECORDED_MS);
  const pageCpu = (await taskMs()) - before;
  const lengthMs = performance.now() - began;
  await context.close();
  return { requests, lengthMs, pageCpuShare: pageCpu / lengthMs };
}
