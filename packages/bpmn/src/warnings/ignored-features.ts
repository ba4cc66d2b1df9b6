/**
 * The features that a model may deploy with but that are not executed, each with what happens instead. Remove an entry when its
 * feature is implemented. An extension that is not in executed-extensions.ts is reported as unknown.
 */
import type { XmlElement } from '@grevy/xml';
import { booleanOf, textOf, type BpmnDocument } from '../document/bpmn-document.js';

/** Describes what the engine does instead of a feature. Returns undefined if the element only asks for the default behaviour. */
type Consequence = (element: XmlElement, document: BpmnDocument) => string | undefined;

/** Attributes of BPMN elements and of their extensions that only a modeler reads. */
export const MODELER_ATTRIBUTES: ReadonlySet<string> = new Set([
  'modelerTemplate',
  'modelerTemplateVersion',
  'modelerTemplateIcon',
  'modelerConfigurationTemplate',
  'modelerConfigurationName',
]);

const NOT_ASSIGNED = () => 'only zeebe:assignmentDefinition assigns a task';
const NO_DATA_FLOW = () => 'only zeebe:ioMapping maps variables';

/** The consequence of each ignored BPMN element, by element name. */
export const IGNORED_ELEMENTS: Readonly<Record<string, Consequence>> = {
  standardLoopCharacteristics: () => 'the activity runs once',
  loopCardinality: (element) =>
    textOf(element) === '' ? undefined : 'the input collection decides how many instances there are',
  script: (element) =>
    textOf(element) === '' ? undefined : 'only zeebe:script or a job worker runs a script',
  conditionExpression: (element, document) => {
    const isEvaluated = ['exclusiveGateway', 'inclusiveGateway'].some(
      (gateway) => document.reference(element.parent, 'sourceRef', gateway) !== undefined,
    );
    return isEvaluated
      ? undefined
      : 'the flow is always taken, because it leaves no exclusive or inclusive gateway';
  },
  humanPerformer: NOT_ASSIGNED,
  potentialOwner: NOT_ASSIGNED,
  assignment: NO_DATA_FLOW,
  transformation: NO_DATA_FLOW,
};

/** The consequence of each ignored attribute of an activity, by attribute name. */
export const IGNORED_ACTIVITY_ATTRIBUTES: Readonly<Record<string, Consequence>> = {
  isForCompensation: (activity, document) =>
    booleanOf(activity, 'isForCompensation', false) && document.lastFlowTo(activity) !== undefined
      ? 'a sequence flow starts the activity like any other'
      : undefined,
  default: () => 'all outgoing flows are taken',
  ordering: (subProcess) =>
    subProcess.attribute('ordering')?.trim() === 'Sequential'
      ? 'activated elements run in parallel'
      : undefined,
  startQuantity: unlessOne('startQuantity', 'every token starts the activity'),
  completionQuantity: unlessOne('completionQuantity', 'one token leaves on each outgoing flow'),
};

function unlessOne(attribute: string, consequence: string): Consequence {
  return (activity) => (Number(activity.attribute(attribute)) === 1 ? undefined : consequence);
}
