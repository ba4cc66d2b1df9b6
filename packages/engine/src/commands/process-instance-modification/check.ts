/** PROCESS_INSTANCE_MODIFICATION CHECK: a dry run, which applies the modification and rolls it back (spec 30 §9.2). */
import { type RecordOf, type TokenConflictValue, VALUE_TYPES } from '@grevy/protocol';
import type { Processing } from '../../kernel/processing.js';
import { Rejection } from '../../kernel/rejection.js';
import { guarded } from '../../permissions/guarded.js';
import { ConflictRejection } from './modification-errors.js';
import { type ModifiedInstances, MODIFIED_INSTANCES, tryModification } from './modify.js';
import { resolveInstructions } from './resolve-instructions.js';

const VALUE_TYPE = 'PROCESS_INSTANCE_MODIFICATION';

export const checkModification = guarded<typeof VALUE_TYPE, ModifiedInstances>({
  ...MODIFIED_INSTANCES,
  process(processing, { root }, command) {
    const tokenConflicts = conflictsOf(processing, { ...command, key: root.key });
    if (tokenConflicts instanceof Rejection) return processing.rejectWith(tokenConflicts);
    const { moves } = resolveInstructions({
      state: processing.state,
      process: root.process,
      value: command.value,
    });
    const checked = VALUE_TYPES[VALUE_TYPE].value.create({
      processInstanceKey: root.key,
      tokenConflicts,
      movedTokens: moves.length,
    });
    processing.event(VALUE_TYPE, 'CHECKED', root.key, checked);
    processing.respond(VALUE_TYPE, 'CHECKED', root.key, checked);
  },
});

function conflictsOf(
  processing: Processing,
  command: RecordOf<typeof VALUE_TYPE>,
): readonly TokenConflictValue[] | Rejection {
  const failure = tryModification(processing, {
    ...command,
    value: { ...command.value, rejectsConflicts: true, acceptedConflictIds: [] },
  });
  return failure instanceof ConflictRejection ? failure.conflicts : (failure ?? []);
}
