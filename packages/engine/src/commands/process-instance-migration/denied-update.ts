/**
 * Records the attributes that a task keeps when a listener denies a migration's update, so that later migrations find them (spec
 * 30 §8.8).
 */
import { MIGRATION_ACTION, type KeptDeclaration } from '@grevy/protocol';
import { differingAttributes } from '../../behaviours/user-tasks/user-task-attributes.js';
import type { ElementContext } from '../../elements/element.js';
import type { UserTask } from '../../state/user-tasks.js';
import { writeKeptDeclarations } from './differences.js';
import { OMITTED } from './declared-properties.js';
import { ATTRIBUTES } from './task-update-plan.js';

/**
 * Records which attributes of a user task have kept their old values because a task listener denied a migration's update. The old
 * expressions of these attributes are omitted. The migration has already dropped them, and a value may also differ only because
 * the expression's variables have changed.
 */
export function noteDeniedUpdate(context: ElementContext, { value, change }: UserTask): void {
  if (change.value.action !== MIGRATION_ACTION) return;
  const { processing, key } = context;
  const denied = differingAttributes(value, change.value);
  const notes = Object.entries(ATTRIBUTES).flatMap(([name, { property }]): readonly KeptDeclaration[] =>
    denied.includes(name) ? [{ ownerKey: key, property, name: '', text: OMITTED }] : [],
  );
  const others = processing.state
    .instanceOf(key)
    .keptDeclarations.filter((each) => !notes.some(({ property }) => property === each.property));
  writeKeptDeclarations(context, [...others, ...notes]);
}
