/** Draws the elements that the diagram of a model lacks. The deployed file stays as it is. */
import { completeDiagram } from '@grevy/bpmn/layout';
import { MAX_LAYOUT_MS, MIN_LAYOUT_STEPS } from '../limits.js';

/** A model that cannot be laid out is shown with the diagram that it has. */
export function withCompleteDiagram(xml: string): string {
  const deadline = performance.now() + MAX_LAYOUT_MS;
  let steps = 0;
  const throwIfLate = () => {
    if (++steps > MIN_LAYOUT_STEPS && performance.now() > deadline)
      throw new Error('The model is too large to be laid out here. Run "grevy layout", and deploy it again.');
  };
  try {
    // The text is decoded already, whichever encoding its declaration names.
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
