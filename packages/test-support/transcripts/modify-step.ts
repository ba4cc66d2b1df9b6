// The step that modifies a process instance:
//
//   modify order +review +check@sub var:={"x":1} var:sub={"y":2} -charge -k9
//
// `+` activates an element (`@`: inside of an ancestor instance), `var:<scope>=` gives the activation before it variables,
// `-` terminates an element instance. Instances are named by key or by the newest one of an element.
// `-#charge` terminates by element id. `#charge>ship` moves by element id and `k9>ship` by instance; `@parent`, `@inferred`
// or `@<instance>` behind the target chooses the scope.
import { NO_KEY, type JsonDocument, type Key } from '@grevy/protocol';
import type { EngineDriver } from '../engine/engine-driver.js';

export function modify(
  driver: EngineDriver,
  [instance = '', ...words]: readonly string[],
  instanceNamed: (name: string) => Key,
) {
  const processInstanceKey = instanceNamed(instance);
  return driver.send('PROCESS_INSTANCE_MODIFICATION', 'MODIFY', processInstanceKey, {
    processInstanceKey,
    ...instructionsOf(words, instanceNamed),
  });
}

export function instructionsOf(words: readonly string[], instanceNamed: (name: string) => Key) {
  const activateInstructions: {
    elementId: string;
    ancestorScopeKey: Key;
    ancestorScopeKeys: readonly Key[];
    variableInstructions: { elementId: string; variables: JsonDocument }[];
  }[] = [];
  const terminateInstructions: { elementInstanceKey: Key; elementId: string }[] = [];
  const moveInstructions = [];
  let variableInstructions = [];
  for (const word of words) {
    if (word.startsWith('+')) {
      const [elementId = '', ancestor] = word.slice(1).split('@');
      const ancestorScopeKey = ancestor === undefined ? NO_KEY : instanceNamed(ancestor);
      variableInstructions = [];
      activateInstructions.push({
        elementId,
        ancestorScopeKey,
        ancestorScopeKeys: [],
        variableInstructions,
      });
    } else if (word.startsWith('-#')) {
      terminateInstructions.push({ elementInstanceKey: NO_KEY, elementId: word.slice(2) });
    } else if (word.startsWith('-')) {
      terminateInstructions.push({ elementInstanceKey: instanceNamed(word.slice(1)), elementId: '' });
    } else if (!word.startsWith('var:')) {
      const [source = '', targetElementId = '', ...scopes] = word.split(/[>@]/);
      const ancestor = scopes.find((scope) => scope !== 'parent' && scope !== 'inferred');
      variableInstructions = [];
      moveInstructions.push({
        sourceElementId: source.startsWith('#') ? source.slice(1) : '',
        sourceElementInstanceKey: source.startsWith('#') ? NO_KEY : instanceNamed(source),
        targetElementId,
        variableInstructions,
        ancestorScopeKey: ancestor === undefined ? NO_KEY : instanceNamed(ancestor),
        inferAncestorScopeFromSourceHierarchy: scopes.includes('inferred'),
        useSourceParentKeyAsAncestorScopeKey: scopes.includes('parent'),
      });
    } else {
      const [, elementId = '', json = ''] = /^var:([^=]*)=(.*)$/.exec(word) ?? [];
      const variables = json as JsonDocument;
      variableInstructions.push({ elementId, variables });
    }
  }
  return { activateInstructions, terminateInstructions, moveInstructions };
}
