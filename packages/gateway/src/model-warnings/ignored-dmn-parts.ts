/** Finds the parts of a DMN file that are accepted in a deployment but never executed. */
import { type IgnoredPart, ZEEBE_NAMESPACE } from '@grevy/bpmn';
import { instanceCalls, missingFunctions, type TextKind } from '@grevy/feel/syntax';
import { descendantsOf, type XmlDocument, type XmlElement } from '@grevy/xml';

const UNKNOWN = 'this server does not know it';

/** The elements whose `text` is evaluated. */
const FEEL_TEXTS = new Map<string, TextKind>([
  ['literalExpression', 'expression'],
  ['inputExpression', 'expression'],
  ['outputEntry', 'expression'],
  ['defaultOutputEntry', 'expression'],
  ['inputEntry', 'unary tests'],
]);

/** Yields the parts of a DMN file that have no effect, and its calls to unknown functions. The file need not be valid. */
export function* ignoredDmnParts({ root }: XmlDocument): Generator<IgnoredPart> {
  const elements = [...descendantsOf(root)];
  const definedNames = new Set(elements.flatMap(namesDefinedBy));
  for (const element of elements) {
    const consequence = consequenceOf(element, root);
    if (consequence !== undefined)
      yield { element, text: `${element.name} has no effect here: ${consequence}` };
    if (element.namespace !== root.namespace) continue;
    for (const { name, localName, namespace, value } of element.attributes) {
      if (namespace === ZEEBE_NAMESPACE && value !== '' && !localName.startsWith('modelerTemplate')) {
        yield { element, text: `${name} has no effect here: ${UNKNOWN}` };
      }
    }
    const kind = element.localName === 'text' ? FEEL_TEXTS.get(element.parent?.localName ?? '') : undefined;
    if (kind === undefined) continue;
    for (const missing of missingFunctions(element.text().trim(), kind, (name) => definedNames.has(name))) {
      yield { element, text: `${missing} does not exist: the call gives null`, kind: 'unknown-function' };
    }
    for (const name of new Set(instanceCalls(element.text().trim(), kind).map((call) => call.name))) {
      if (definedNames.has(name)) continue;
      const text = `the FEEL function '${name}' gives null in a decision: pass its result with a mapping`;
      yield { element, text, kind: 'unknown-function' };
    }
  }
}

function consequenceOf(element: XmlElement, root: XmlElement): string | undefined {
  const { namespace, localName, parent } = element;
  if (namespace === root.namespace && localName === 'decisionService')
    return 'it can be neither evaluated nor called';
  if (namespace !== ZEEBE_NAMESPACE || parent?.namespace === ZEEBE_NAMESPACE) return undefined;
  if (localName === 'properties') return undefined;
  if (localName !== 'versionTag') return UNKNOWN;
  const isOfDecision = parent?.parent?.localName === 'decision';
  return isOfDecision ? undefined : element.attribute('value') && 'only decisions have version tags';
}

/** Returns the names that an element defines and that could refer to a function. Input data is excluded, because it is JSON. */
function namesDefinedBy(element: XmlElement): readonly string[] {
  const name = element.attribute('name') ?? '';
  switch (element.localName) {
    case 'businessKnowledgeModel':
    case 'formalParameter':
      return [name];
    case 'decision':
      return [name, element.attribute('id') ?? ''];
    case 'variable':
      return ['inputData', 'decisionService'].includes(element.parent?.localName ?? '') ? [] : [name];
    default:
      return [];
  }
}
