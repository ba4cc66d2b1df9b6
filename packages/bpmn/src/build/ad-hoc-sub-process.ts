/** Reads the settings of an ad-hoc sub-process, and builds the descriptions of its elements for workers (spec 30 §4.1, §4.6). */
import { contextOf, type FeelValue } from '@grevy/feel';
import type { XmlElement } from '@grevy/xml';
import { activatableChildrenOf, adHocSettingsOf } from '../document/ad-hoc-sub-process.js';
import {
  childrenOf,
  extensionOf,
  idOf,
  isZeebe,
  textOf,
  type BpmnDocument,
} from '../document/bpmn-document.js';
import { featureOf8_9 } from '../document/semantics.js';
import type { AdHocSteering, AdHocSubProcess } from '../model/elements.js';
import { linkedResourcesOf } from './bindings.js';
import { BuildFailure } from './build-failure.js';
import { fromAiParametersOf } from './from-ai-parameters.js';
import { jobDefinition } from './job-definition.js';
import type { ModelExpressions } from './model-expressions.js';

const AD_HOC_SUB_PROCESSES = featureOf8_9('ad-hoc sub-processes');

export function adHocParts(
  xml: XmlElement,
  expressions: ModelExpressions,
  document: BpmnDocument,
): AdHocSteering & Pick<AdHocSubProcess, 'output' | 'elementDescriptions'> {
  if (!document.semantics.enables(AD_HOC_SUB_PROCESSES)) {
    throw new BuildFailure(`Elements of type '${xml.localName}' cannot be executed`, xml);
  }
  const settings = adHocSettingsOf(xml);
  const feel = (text: string | undefined) => (text === undefined ? undefined : expressions.feel(text));
  const collection = settings.outputCollection;
  const element = feel(settings.outputElement);
  const common = {
    output: collection === undefined || element === undefined ? undefined : { collection, element },
    elementDescriptions: activatableChildrenOf(xml, document).map(descriptionOf),
  };
  if (settings.hasWorker) {
    const linkedResources = linkedResourcesOf(xml, document.semantics);
    return {
      ...common,
      implementation: 'job',
      job: { ...jobDefinition(xml, expressions, document.semantics), linkedResources },
    };
  }
  return {
    ...common,
    implementation: 'model',
    activeElementsCollection: feel(settings.activeElementsCollection),
    completionCondition: feel(settings.completionCondition),
    cancelRemainingInstances: settings.cancelRemainingInstances,
  };
}

/** Describes an element for the sub-process's worker. Empty entries are left out. */
function descriptionOf(element: XmlElement): FeelValue {
  const name = element.attribute('name') ?? '';
  const documentation = childrenOf(element, 'documentation').map(textOf).filter(Boolean).join('\n');
  const properties = propertiesOf(element);
  const parameters = fromAiParametersOf(element);
  const entries: [string, FeelValue][] = [['elementId', idOf(element) ?? '']];
  if (name !== '') entries.push(['elementName', name]);
  if (documentation !== '') entries.push(['documentation', documentation]);
  if (properties.length > 0) entries.push(['properties', contextOf(properties)]);
  if (parameters.length > 0) entries.push(['parameters', parameters]);
  return contextOf(entries);
}

function propertiesOf(element: XmlElement): [string, FeelValue][] {
  return (extensionOf(element, 'properties')?.children ?? []).flatMap((property): [string, FeelValue][] => {
    const name = property.attribute('name');
    return isZeebe(property, 'property') && name ? [[name, property.attribute('value') ?? '']] : [];
  });
}
