/** Checks which elements an ad-hoc sub-process contains, and that its settings are compatible with each other (spec 30 §4.1). */
import { adHocSettingsOf } from '../../document/ad-hoc-sub-process.js';
import { childOf, extensionsOf, isEventSubProcess } from '../../document/bpmn-document.js';
import { FLOW_NODES } from '../../document/element-kinds.js';
import type { Rule } from '../rule.js';

export const adHocSubProcessRule: Rule = function* (subProcess) {
  if (!subProcess.children.some(({ localName }) => FLOW_NODES.has(localName))) {
    yield 'Must have at least one activity.';
  }
  if (childOf(subProcess, 'startEvent') !== undefined) yield 'Must not contain a start event.';
  if (childOf(subProcess, 'endEvent') !== undefined) yield 'Must not contain an end event.';
  if (isEventSubProcess(subProcess)) yield 'Must not be an event subprocess.';
  for (const extension of ['adHoc', 'taskDefinition']) {
    if (extensionsOf(subProcess, extension).length > 1) {
      yield `Must not have more than one 'zeebe:${extension}' extension element.`;
    }
  }

  const settings = adHocSettingsOf(subProcess);
  if (settings.hasWorker) {
    const conflict = (name: string) => `Must not define ${name} in combination with zeebe:taskDefinition.`;
    if (!settings.cancelRemainingInstances) yield conflict('cancelRemainingInstances');
    if (settings.completionCondition !== undefined) yield conflict('completionCondition');
    if (settings.activeElementsCollection !== undefined) yield conflict('activeElementsCollection');
  }
  const { outputElement, outputCollection } = settings;
  if ((outputElement === undefined) !== (outputCollection === undefined)) {
    yield (
      'OutputElement and OutputCollection must both be set, or neither of them set. ' +
      `outputElement:${outputElement ?? 'null'} and outputCollection:${outputCollection ?? 'null'}.`
    );
  }
};
