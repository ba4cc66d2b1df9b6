/** The error for a file that passes validation but still cannot be executed. The deployment is rejected with its message. */
import type { XmlElement } from '@grevy/xml';

export class BuildFailure extends Error {
  /**
   * Creates the failure.
   * @param element the element that is at fault, if there is a single one
   */
  constructor(
    message: string,
    readonly element?: XmlElement,
  ) {
    super(message);
  }
}

/** Returns the failure for a BPMN element without an id. The engine needs the id for its log records (spec 30 §14). */
export function missingId(element: XmlElement): BuildFailure {
  return new BuildFailure('Element id must be present and not empty.', element);
}
