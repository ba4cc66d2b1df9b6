/**
 * Errors for DMN models that make Zeebe's reader throw an exception instead of reporting a validation failure. They are kept
 * apart because Zeebe, and so Grevy, includes the resource name in the rejection only for such errors.
 */
import type { XmlElement } from '@grevy/xml';

/** The error that a reader throws for a DMN model with an unexpected structure. `readDmn` catches it. */
export class UnexpectedModel extends Error {
  override readonly name = 'UnexpectedModel';

  constructor(element: XmlElement, what: string) {
    const id = element.attribute('id');
    super(
      `Element '${element.name}'${id === undefined ? '' : ` with id '${id}'`} (line ${element.line}) ${what}`,
    );
  }
}

/** A reference to an element that the file does not have. */
export class MissingElement extends Error {
  override readonly name = 'MissingElement';

  constructor(id: string) {
    super(`Unable to find a model element instance for id ${id === '' ? 'null' : id}`);
  }
}
