/** Adds an automatic layout for the elements that a model's diagram lacks. The deployed file is not changed. */
import { completeDiagram } from '@grevy/bpmn/layout';
import { MAX_LAYOUT_MS, MIN_LAYOUT_STEPS } from '../limits.js';

/** Returns the XML with a layout for all elements. If the layout fails, returns the XML unchanged. */
export function withCompleteDiagram(xml: string): string {
  const deadline = performance.now() + MAX_LAYOUT_MS;
  let steps = 0;
  const throwIfLate = () => {
    if (++steps > MIN_LAYOUT_STEPS && performance.now() > deadline)
      throw new Error('The model is too large to be laid out here. Run "grevy layout", and deploy it again.');
  };
  try {
    // The text is re-encoded as UTF-8, so its XML declaration, which may name another encoding, is removed.
    const result = completeDiagram(
      new TextEncoder().encode(xml.replace(/^\uFEFF?<\?xml\s[^>]*>/, '')),
      throwIfLate,
    );
    return result.ok && result.bytes !== undefined ? new TextDecoder().decode(result.bytes) : xml;
  } catch (error) {
    reportError(error);
    return xml;
  }
}
