/** Reads from the records of a modification which elements it has activated and terminated. */
import type { ElementPlace, Modification } from '../scenario/step.js';
import type { RecordLine } from './record-lines.js';

const NO_KEYS = new Set(['', '0', '-1']);

/**
 * MODIFIED lists the moves last, among both its activations and its terminations. For a token that has arrived at a join it
 * names a sequence flow (spec 30 §9.1); the gateway is then read from the command that activates it.
 */
export function recordedModification(
  records: readonly RecordLine[],
  command: RecordLine,
  modified: RecordLine,
  placeOf: (elementInstanceKey: string) => ElementPlace,
): Modification {
  const activatedIds = records
    .slice(records.indexOf(command), records.indexOf(modified))
    .filter(({ partitionId }) => partitionId === command.partitionId)
    .filter(({ kind }) => kind === 'COMMAND PROCESS_INSTANCE ACTIVATE_ELEMENT')
    .map((activation) => activation.text('elementId'));
  const terminated = modified
    .objects('terminateInstructions')
    .map((instruction) => placeOf(instruction.text('elementInstanceKey')));
  const activate = modified.objects('activateInstructions').map((instruction, index, { length }) => {
    const elementId = activatedIds.at(index - length) ?? instruction.text('elementId');
    const isMove = index >= command.objects('activateInstructions').length;
    const movedFrom =
      isMove && elementId !== instruction.text('elementId') ? terminated.at(index - length) : undefined;
    const ancestorKey = instruction.text('ancestorScopeKey');
    return {
      elementId,
      ...(movedFrom === undefined ? {} : { movedFrom }),
      ancestor: NO_KEYS.has(ancestorKey) ? undefined : placeOf(ancestorKey),
      variables: instruction.objects('variableInstructions').map((given) => ({
        scopeId: given.text('elementId'),
        variables: given.variables(),
      })),
    };
  });
  return {
    activate,
    terminate: terminated.filter((place) => !activate.some(({ movedFrom }) => movedFrom === place)),
  };
}
