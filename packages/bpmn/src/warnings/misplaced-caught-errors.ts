/** Finds calls of the FEEL function `caught error` in places where no error has been caught (spec 11 §11.11.4). */
import { CAUGHT_ERROR, instanceCalls } from '@grevy/feel/syntax';
import type { XmlElement } from '@grevy/xml';
import { childOf, isBpmn, isZeebe } from '../document/bpmn-document.js';

/**
 * Returns a warning if an expression calls `caught error` outside the output mappings of an error catch event.
 * @param element the element that has the expression in an attribute, or as its text
 * @param expression the FEEL expression, without a leading `=`
 */
export function misplacedCaughtError(element: XmlElement, expression: string): string | undefined {
  const isCalled = instanceCalls(expression, 'expression').some(({ name }) => name === CAUGHT_ERROR);
  if (!isCalled || isOutputOfErrorCatchEvent(element)) return undefined;
  return 'caught error() works only in the output mappings of an error boundary event or an error start event: map it to a variable there';
}

function isOutputOfErrorCatchEvent(element: XmlElement): boolean {
  // An output mapping is three levels below its event, inside `extensionElements` and `ioMapping`.
  const event = isZeebe(element, 'output') ? element.parent?.parent?.parent : undefined;
  if (event === undefined || childOf(event, 'errorEventDefinition') === undefined) return false;
  return isBpmn(event, 'boundaryEvent') || isBpmn(event, 'startEvent');
}
