/** Draws the elements that the diagram of a model lacks. The deployed file stays as it is. */
import { completeDiagram } from '@grevy/bpmn/layout';

/** A model that cannot be laid out is shown with the diagram that it has. */
export function withCompleteDiagram(xml: string): string {
  try {
    // The text is decoded already, whichever encoding its declaration names.
    const result = completeDiagram(new TextEncoder().encode(xml.replace(/^\uFEFF?<\?xml\s[^>]*>/, '')));
    return result.ok && result.bytes !== undefined ? new TextDecoder().decode(result.bytes) : xml;
  } catch (error) {
    reportError(error);
    return xml;
  }
}
