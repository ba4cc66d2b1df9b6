/** Checks the effects of a call: the caller must be permitted to cause each one, and a denied call must have none. */
import type { AnyRecord, ValueType } from '@grevy/protocol';
import { type Exchange, Violation } from '../../oracle.js';
import { EFFECT_RULES, type EffectContext } from './effect-rules.js';
import type { Entities } from './entities.js';
import { fieldsOf, isDenial } from './exchange.js';
import type { Rights } from './rights.js';

/** The commands whose events are exempt from the permission check of this oracle, each with the reason. */
const EXCUSED_COMMANDS: Readonly<Partial<Record<ValueType, string>>> = {
  AUDIT_ENTRY: 'The gateway records a denied change, an export, or the change of a document.',
  BATCH_OPERATION_CHUNK: 'The items are judged with the creation of their operation.',
  SIGN_OUT: 'Everybody may end their own session.',
  WEBHOOK_CLAIM:
    'A claim changes nothing but its own entry, and the rule of its operation judges the permission.',
};

/**
 * The commands that the gateway sends by itself to finish creating a batch operation. They need no permission check of their own.
 */
const CONTINUING_COMMANDS = [
  'BATCH_OPERATION_LIFECYCLE_MANAGEMENT START',
  'BATCH_OPERATION_LIFECYCLE_MANAGEMENT FAIL',
];

/**
 * The value types that are exempt from the tenant check. Either their `tenantId` does not name the owning tenant (it is the ID of
 * the changed entity, or a filter), or the rule for the value type checks the tenant itself.
 */
const ACROSS_TENANTS: readonly ValueType[] = [
  'TENANT',
  'CLUSTER_VARIABLE',
  'HISTORY_DELETION',
  'JOB_RECOVERY',
];

export function checkEffects(exchange: Exchange, rights: Rights, entities: Entities): void {
  const { request, response, records } = exchange;
  const events = records.filter(({ recordType }) => recordType === 'EVENT');
  for (const command of commandsOfCaller(exchange)) {
    if (command.valueType in EXCUSED_COMMANDS || CONTINUING_COMMANDS.includes(kindOf(command))) continue;
    const caused = events.filter(
      (each) => each.partitionId === command.partitionId && each.sourceRecordPosition === command.position,
    );
    if (caused.length === 0) continue;
    if (isDenial(response))
      throw new Violation(`access: a denied ${request.operation} has changed something`, listOf(caused));
    checkTenants(caused, rights, request.operation);
    const event = eventThatStandsFor(command, caused);
    if (event === undefined)
      throw new Violation(`access: no rule for the effects of ${kindOf(command)}`, listOf(caused));
    if (ruleOf(event)?.(event, { rights, entities, events, fields: fieldsOf(request) }) !== true) {
      const detail = `${rights.username} has caused it through ${request.operation}: ${JSON.stringify(event.value)}`;
      throw new Violation(`access: ${kindOf(event)} without the permission`, detail);
    }
  }
}

/**
 * Returns the commands that the caller sent, as opposed to the engine's follow-up commands. A job activation counts as the
 * caller's even if it has no sender, because no other worker polls during the simulated call.
 */
export function commandsOfCaller({ caller, records }: Exchange): readonly AnyRecord[] {
  return records.filter(
    ({ recordType, valueType, sender, sourceRecordPosition }) =>
      recordType === 'COMMAND' &&
      sourceRecordPosition < 0 &&
      (sender?.name === caller || valueType === 'JOB_BATCH'),
  );
}

/**
 * Returns the event whose permission rule applies to a command. It is the first event that has a rule, preferably of the
 * command's value type. The other events are consequences, such as the creation of the next task, and need no permission.
 */
function eventThatStandsFor(command: AnyRecord, caused: readonly AnyRecord[]): AnyRecord | undefined {
  const ruled = caused.filter((each) => ruleOf(each) !== undefined);
  // Take the first event for a user task command. For a job-based task, that is a job event. A later USER_TASK event would belong
  // to the next task, so searching by value type would find the wrong event.
  if (command.valueType === 'USER_TASK') return ruled[0];
  return ruled.find(({ valueType }) => valueType === command.valueType) ?? ruled[0];
}

function checkTenants(caused: readonly AnyRecord[], rights: Rights, operation: string): void {
  const foreign = caused
    .filter((record) => !isSuspendedStep(record))
    .filter(
      ({ valueType, value }) =>
        !ACROSS_TENANTS.includes(valueType) && 'tenantId' in value && !rights.hasTenant(value.tenantId),
    );
  if (foreign.length > 0)
    throw new Violation(
      `access: ${operation} has changed another tenant`,
      `${rights.username}: ${listOf(foreign)}`,
    );
}

/**
 * Whether the record defers a command of a suspended process instance, or runs that command once the instance is resumed. Such a
 * record always has the default tenant, whatever the tenant of its instance.
 */
function isSuspendedStep({ valueType, intent }: AnyRecord): boolean {
  return valueType === 'PROCESS_INSTANCE_SUSPENSION' && intent !== 'SUSPENDED' && intent !== 'RESUMED';
}

type AnyRule = (event: AnyRecord, context: EffectContext) => boolean;

function ruleOf({ valueType, intent }: AnyRecord): AnyRule | undefined {
  const rules = EFFECT_RULES[valueType] as Readonly<Record<string, AnyRule | undefined>> | undefined;
  return rules?.[intent];
}

function kindOf({ valueType, intent }: AnyRecord): string {
  return `${valueType} ${intent}`;
}

function listOf(records: readonly AnyRecord[]): string {
  return records.map(kindOf).join(', ');
}
