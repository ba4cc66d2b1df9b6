/// <reference lib="dom" />
// What shuts people out who do not see, hear or click as others do.
import axe from 'axe-core';
import type { Page } from 'playwright-core';

/** Of axe; what the libraries of bpmn.io draw is theirs. */
export async function seriousFindings(page: Page): Promise<readonly string[]> {
  // The security policy lets no page run code from a text, a debugger may.
  const session = await page.context().newCDPSession(page);
  await session.send('Runtime.evaluate', { expression: axe.source });
  const found = await page.evaluate(() => {
    const context = globalThis as unknown as { readonly axe: typeof axe };
    return context.axe.run({ exclude: ['.canvas'] });
  });
  return found.violations
    .filter(({ impact }) => impact === 'serious' || impact === 'critical')
    .map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html.slice(0, 160)).join(' | ')}`);
}
