/**
 * When a task listener denies a migration's update of a user task, the task keeps some old attributes. This module records them,
 * so that later migrations can find them (spec 30 §8.8).
 */
import { MIGRATION_ACTION, type KeptDeclaration } from '@grevy/protocol';
import { differingAttributes } from '../../behaviours/user-tasks/user-task-attributes.js';
import type { ElementContext } from '../../elements/element.js';
import type { UserTask } from '../../state/user-tasks.js';
import { writeKeptDeclarations } from './differences.js';
import { OMITTED } from './declared-properties.js';
import { ATTRIBUTES } from './task-update-plan.js';

/**
 * A task listener may deny the update that a migration makes to a user task. This function records which attributes have
 * therefore kept their old values. It does not record their old expressions, because the migration has already dropped them.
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
