// Steps that steer an ad-hoc sub-process:
//
//   decide agent search={"city":"Oslo"} mail +cancel {"memory":1}     its worker completes the job; `+fulfilled` ends it
//   activate-in agent search={"city":"Oslo"} +cancel                  a client activates elements
import { NO_JOB_RESULT, type JsonDocument, type Key } from '@grevy/protocol';
import type { CommandTarget } from '../engine/engine-driver.js';

export function decide(driver: CommandTarget, jobKey: Key, words: readonly string[]) {
  const result = { ...NO_JOB_RESULT, type: 'AD_HOC_SUB_PROCESS' as const, ...instructionOf(words) };
  const variables = (words.find((word) => word.startsWith('{')) ?? '{}') as JsonDocument;
  return driver.send('JOB', 'COMPLETE', jobKey, { variables, result });
}

export function activateIn(driver: CommandTarget, key: Key, words: readonly string[]) {
  const instruction = { adHocSubProcessInstanceKey: key, ...instructionOf(words) };
  return driver.send('AD_HOC_SUB_PROCESS_INSTRUCTION', 'ACTIVATE', key, instruction);
}

export function instructionOf(words: readonly string[]) {
  const activateElements = words
    .filter((word) => !/^[+{]/.test(word))
    .map((word) => {
      const [elementId = '', variables = '{}'] = word.split('=');
      return { elementId, variables: variables as JsonDocument };
    });
  return {
    activateElements,
    completionConditionFulfilled: words.includes('+fulfilled'),
    cancelRemainingInstances: words.includes('+cancel'),
  };
}
