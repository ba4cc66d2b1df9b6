/** What the operations for requesters may show. A requester lacks the permission to read instances, so the usual rules do not fit. */
import { textOf } from './exchange.js';
import type { ItemRule } from './readable-items.js';

const isStartable: ItemRule = ({ processDefinitionId }, rights) =>
  processDefinitionId === undefined ||
  ['READ_PROCESS_DEFINITION', 'CREATE_PROCESS_INSTANCE'].every((permission) =>
    rights.onProcess(permission, textOf(processDefinitionId)),
  );

/** By operation, the rule for every object in its response. */
export const RULES_OF_REQUESTERS: Readonly<Record<string, ItemRule>> = {
  'GET /grevy/startable-processes': isStartable,
};
