/** How violations are written into the rejection of a deployment (spec 10 §7.2). */
import type { XmlElement } from '@grevy/xml';
import { idOf } from '../document/bpmn-document.js';
import { BPMN_NAMESPACE } from '../document/namespaces.js';
import type { ReadMeter } from '../read-meter.js';

export interface Violation {
  readonly element: XmlElement;
  readonly message: string;
}

/** One reason for a rejection, with its location if that is known. */
export interface ModelProblem {
  readonly message: string;
  /** The element that has the problem, or the nearest one around it that has an id. */
  readonly elementId?: string | undefined;
  /** The line of the problem. If absent, the line of the element with `elementId` applies. */
  readonly line?: number;
}

/** Why a file is rejected. */
export interface ModelRejection {
  /** This resource's section in the text of the rejection (spec 10 §7.2). */
  readonly block: string;
  readonly problems: readonly ModelProblem[];
}

export function problemOf({ element, message }: Violation): ModelProblem {
  let owner: XmlElement | undefined = element;
  while (owner !== undefined && identifyingId(owner) === undefined) owner = owner.parent;
  return { message, elementId: owner && identifyingId(owner), line: element.line };
}

/** Formats a resource's section of a rejection. The violations of each rule set are listed in turn, under their own headings. */
export function reportViolations(
  resource: string,
  sets: readonly (readonly Violation[])[],
  meter: ReadMeter | undefined,
): string {
  let block = `'${resource}': `;
  for (const violations of sets) {
    let previous: XmlElement | undefined;
    for (const { element, message } of violations) {
      const heading = element === previous ? '' : `- Element: ${identifierOf(element)}\n`;
      meter?.errorCharacters(heading.length + message.length);
      block += `${heading}    - ERROR: ${message}\n`;
      previous = element;
    }
  }
  return block;
}

/** Formats an error that concerns a whole process, for the text of a rejection. */
export function reportProcess(processId: string, message: string): string {
  return `- Process: ${processId}\n    - ERROR: ${message}\n`;
}

/** The path from the nearest element with an id down to the element: `task > extensionElements > ioMapping > input`. */
function identifierOf(element: XmlElement): string {
  const path: string[] = [];
  for (let current: XmlElement | undefined = element; current !== undefined; current = current.parent) {
    const id = identifyingId(current);
    path.unshift(id ?? current.localName);
    if (id !== undefined) return path.join(' > ');
  }
  return path.join(' > ');
}

function identifyingId(element: XmlElement): string | undefined {
  const isNamed = element.namespace === BPMN_NAMESPACE && element.localName !== 'definitions';
  return isNamed ? idOf(element) : undefined;
}
