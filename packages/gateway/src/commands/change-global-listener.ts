/** Creates, replaces or deletes a global task listener (spec 31 §6). */
import {
  DEFAULT_TENANT_ID,
  type GlobalListenerValue,
  hasAccessToTenant,
  NO_KEY,
  perResource,
  VALUE_TYPES,
} from '@grevy/protocol';
import type { UnaryCommand } from '../command.js';
import { invalidArgument, permissionDenied } from '../errors.js';
import { MAX_GLOBAL_LISTENER_NAME_LENGTH } from '../limits.js';
import { FIRST_PARTITION } from '../routing/round-robin.js';
import { authorize } from '../authorize.js';

export interface ChangeGlobalListener {
  readonly intent: 'CREATE' | 'UPDATE' | 'DELETE';
  readonly id: string;
  /** The listener's job type. A deletion omits this field and the following ones. */
  readonly type?: string | undefined;
  readonly eventTypes?: readonly string[] | undefined;
  readonly retries?: number | undefined;
  readonly afterNonGlobal?: boolean | undefined;
  readonly priority?: number | undefined;
}

const DEFAULTS = VALUE_TYPES.GLOBAL_LISTENER.value.create({ id: '' });
const MAX_PRIORITY = 100;

export const changeGlobalListener: UnaryCommand<ChangeGlobalListener, GlobalListenerValue> = {
  permission: perResource(
    'GLOBAL_LISTENER.CREATE_TASK_LISTENER',
    'GLOBAL_LISTENER.UPDATE_TASK_LISTENER',
    'GLOBAL_LISTENER.DELETE_TASK_LISTENER',
  ),
  execute: async (request, caller, { commands }) => {
    const { intent, id, eventTypes = [] } = request;
    authorize(caller.access, `GLOBAL_LISTENER.${intent}_TASK_LISTENER`);
    // A global listener blocks the user tasks of every tenant, so being the administrator of a single tenant is not enough.
    if (!hasAccessToTenant(caller.access, DEFAULT_TENANT_ID)) {
      throw permissionDenied(
        `Expected to change the global listener '${id}', but that needs access to the tenant '${DEFAULT_TENANT_ID}'`,
      );
    }
    const value = {
      ...DEFAULTS,
      id,
      type: request.type ?? '',
      eventTypes: eventTypes.includes('all') ? ['all'] : [...new Set(eventTypes)],
      retries: request.retries ?? DEFAULTS.retries,
      afterNonGlobal: request.afterNonGlobal ?? DEFAULTS.afterNonGlobal,
      priority: request.priority ?? DEFAULTS.priority,
    };
    const violations = intent === 'DELETE' ? [] : [...violationsOf(value)];
    if (violations.length > 0) throw invalidArgument(`${violations.join('. ')}.`);
    const command = { valueType: 'GLOBAL_LISTENER', intent, key: NO_KEY, value } as const;
    return (await commands.sendTo(FIRST_PARTITION, command, caller)).value;
  },
};

function* violationsOf(listener: GlobalListenerValue): Generator<string> {
  for (const name of ['id', 'type'] as const) {
    if (listener[name].trim() === '') yield `No ${name} provided`;
    if (listener[name].length > MAX_GLOBAL_LISTENER_NAME_LENGTH)
      yield `The ${name} has more than ${MAX_GLOBAL_LISTENER_NAME_LENGTH} characters`;
  }
  const { eventTypes, retries, priority } = listener;
  if (eventTypes.length === 0) yield 'No eventTypes provided';
  if (retries < 1) yield `The value for retries is '${retries}' but must be greater than 0`;
  if (priority < 0 || priority > MAX_PRIORITY)
    yield `The value for priority is '${priority}' but must be between 0 and ${MAX_PRIORITY}`;
}
