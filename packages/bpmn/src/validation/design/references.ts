/** Finds the elements that refer to a message, signal or escalation, in all processes of the file. */
import type { XmlElement } from '@grevy/xml';
import { isBpmn, type BpmnDocument } from '../../document/bpmn-document.js';

export interface References {
  /** Whether an intermediate catch event, a boundary event or a receive task refers to the element. */
  readonly isCaught: boolean;
  /** Whether a throw event, an end event or a send task refers to the element. */
  readonly isThrown: boolean;
  /** The number of start events that refer to the element and are direct children of a process. */
  readonly processStarts: number;
  /**
   * The number of referring start events in sub-processes that are direct children of a process. Deeper sub-processes are
   * ignored.
   */
  readonly subProcessStarts: number;
}

export function referencesTo(target: XmlElement, document: BpmnDocument): References {
  let isCaught = false;
  let isThrown = false;
  let processStarts = 0;
  let subProcessStarts = 0;
  for (const element of document.referringTo(target)) {
    const user = element.localName.endsWith('Task') ? element : element.parent;
    switch (user?.localName) {
      case 'intermediateCatchEvent':
      case 'boundaryEvent':
      case 'receiveTask':
        isCaught = true;
        break;
      case 'intermediateThrowEvent':
      case 'endEvent':
      case 'sendTask':
        isThrown = true;
        break;
      case 'startEvent':
        if (isProcess(user.parent)) processStarts++;
        else if (isProcess(user.parent?.parent)) subProcessStarts++;
    }
  }
  return { isCaught, isThrown, processStarts, subProcessStarts };
}

function isProcess(scope: XmlElement | undefined): boolean {
  return scope !== undefined && isBpmn(scope, 'process');
}
