/** Finds the moves into a compensation handler or an event sub-process, from which no path leads back (spec 30 §9.2). */
import type { ExecutableProcess } from '@grevy/bpmn';
import { type ConflictingWork, type TokenConflictValue, tokenConflict } from '@grevy/protocol';
import { activatedElement, flowScopesOf } from '../../behaviours/tokens/activatable-elements.js';
import type { ElementContext } from '../../elements/element.js';
import { scopesFrom } from './loop-conflicts.js';
import type { Move } from './resolve-instructions.js';

const LEFT_PATH: ConflictingWork = 'left-path';

/** Call it before the moves are applied, which ends their sources. */
export function deadEndsOf(
  { process, processing }: ElementContext<ExecutableProcess>,
  moves: readonly Move[],
): readonly TokenConflictValue[] {
  const deadEndIds = new Set(
    process.elements.flatMap((element) => {
      if (element.elementType === 'EVENT_SUB_PROCESS') return element.id;
      return 'compensations' in element ? element.compensations.map(({ handler }) => handler.id) : [];
    }),
  );
  const enteredIds = moves.flatMap(({ source, activation }) => {
    const aroundSource = new Set(
      scopesFrom(processing.state, source.key).map(({ value }) => value.elementId),
    );
    const target = activatedElement(process, activation.elementId);
    return (
      [...flowScopesOf(target), target].find(({ id }) => deadEndIds.has(id) && !aroundSource.has(id))?.id ??
      []
    );
  });
  return Array.from(new Set(enteredIds), (elementId) =>
    tokenConflict.create({ kind: 'SKIPPED_STEP', elementId, otherElementId: LEFT_PATH }),
  );
}
