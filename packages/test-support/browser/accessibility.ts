/// <reference lib="dom" />
// What shuts people out who do not see, hear or click as others do.
import axe from 'axe-core';
import type { Page } from 'playwright-core';

/** Axe rates these as moderate. A second banner or footer sends a screen reader to the wrong part of the page. */
const DUPLICATE_LANDMARKS = ['landmark-no-duplicate-banner', 'landmark-no-duplicate-contentinfo'];

/**
 * Of axe; what the libraries of bpmn.io draw is theirs.
 * @param part a selector, if the rest of the page has been checked
 */
export async function seriousFindings(page: Page, part = 'html'): Promise<readonly string[]> {
  if (!(await page.evaluate(() => 'axe' in globalThis))) {
    // The security policy lets no page run code from a text, a debugger may.
    const session = await page.context().newCDPSession(page);
    await session.send('Runtime.evaluate', { expression: axe.source });
  }
  const violations = await page.evaluate(
    async (include) => {
      const context = globalThis as unknown as { readonly axe: typeof axe };
      // Describing the elements that pass would take longer than checking them.
      return (await context.axe.run({ include, exclude: ['.canvas'] }, { resultTypes: ['violations'] }))
        .violations;
    },
    [part],
  );
  return violations
    .filter(
      ({ id, impact }) => impact === 'serious' || impact === 'critical' || DUPLICATE_LANDMARKS.includes(id),
    )
    .map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html.slice(0, 160)).join(' | ')}`);
}
