/** Finds the calls of `completed by` that give null in every instance (spec 31 §11). */
import { actorCalls, argumentsOf, COMPLETED_BY } from '@grevy/feel/syntax';
import type { XmlElement } from '@grevy/xml';
import { isBpmn, type BpmnDocument } from '../document/bpmn-document.js';

/** The parts of a user task whose expressions may be evaluated after its completion. */
const AFTER_COMPLETION = new Set([
  'output',
  'executionListener',
  'loopCharacteristics',
  'completionCondition',
]);

/**
 * Finds the calls of `completed by` in an expression that always give null.
 * @param element the element that has the expression in an attribute, or as its text
 * @param expression the FEEL expression, without a leading `=`
 */
export function unknownCompleters(
  element: XmlElement,
  expression: string,
  document: BpmnDocument,
): ReadonlySet<string> {
  const faults = new Set<string>();
  for (const call of actorCalls(expression, 'expression')) {
    if (call.name !== COMPLETED_BY) continue;
    const argument = argumentsOf(call, ['elementId']).get('elementId');
    const id = argument?.kind === 'literal' ? argument.value : undefined;
    if (argument === undefined && !isAfterOwnCompletion(element)) {
      faults.add(
        'completed by() gives null here: outside of the output mappings and end listeners of a user task, it needs the ID of one',
      );
    } else if (typeof id === 'string' && !isUserTaskBeside(element, document.element(id))) {
      faults.add(`completed by("${id}") gives null: the process has no user task with that ID`);
    }
  }
  return faults;
}

function isAfterOwnCompletion(element: XmlElement): boolean {
  const isStartListener = element.attribute('eventType') === 'start';
  return (
    AFTER_COMPLETION.has(element.localName) &&
    !isStartListener &&
    enclosing(element, 'userTask') !== undefined
  );
}

/**
 * Whether `task` is a user task in the same process as `element`. Messages and signals are outside all processes, so any user
 * task of the file counts for them.
 */
function isUserTaskBeside(element: XmlElement, task: XmlElement | undefined): boolean {
  if (task === undefined || !isBpmn(task, 'userTask')) return false;
  const process = enclosing(element, 'process');
  return process === undefined || process === enclosing(task, 'process');
}

function enclosing({ parent }: XmlElement, name: string): XmlElement | undefined {
  let outer = parent;
  while (outer !== undefined && !isBpmn(outer, name)) outer = outer.parent;
  return outer;
}
