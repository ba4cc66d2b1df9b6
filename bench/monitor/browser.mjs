// A browser as people have it. GREVY_CHROMIUM names it; by default /usr/bin/chromium.
/* global document, requestAnimationFrame */
import { chromium } from 'playwright-core';

export function startBrowser() {
  return chromium.launch({
    executablePath: process.env.GREVY_CHROMIUM ?? '/usr/bin/chromium',
    chromiumSandbox: process.getuid?.() !== 0,
  });
}

/** Somebody with a browser of their own: nothing is shared with others. */
export function visitor(browser) {
  return browser.newContext({ viewport: { width: 1280, height: 800 } });
}

/** Opens a page. `drawnMs` is the time from the start of the navigation until the selected element was drawn. */
export async function opened(context, url, selector) {
  const page = await context.newPage();
  await page.addInitScript((wanted) => {
    const look = () => {
      if (document.querySelector(wanted) === null) requestAnimationFrame(look);
      else requestAnimationFrame(() => (globalThis.drawnMs = performance.now()));
    };
    requestAnimationFrame(look);
  }, selector);
  await page.goto(url);
  await page.waitForFunction(() => globalThis.drawnMs !== undefined, undefined, { timeout: 120_000 });
  return { page, drawnMs: await page.evaluate(() => globalThis.drawnMs) };
}
