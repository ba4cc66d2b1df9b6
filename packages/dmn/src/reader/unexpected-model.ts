/**
 * Errors for DMN models on which Zeebe's reader throws an exception instead of reporting a validation failure. As in Zeebe, the
 * deployment's rejection names the resource only for these errors.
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
