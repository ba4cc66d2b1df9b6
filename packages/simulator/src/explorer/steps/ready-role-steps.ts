/**
 * Generates the last steps of a scenario, which test a predefined ("ready") role. A new user with that role calls some API
 * operations. Each operation is called once for each of its optional fields.
 */
import { READY_ROLE_IDS, TASK_LIST_ROLES } from '@grevy/identity';
import { DEFAULT_TENANT_ID } from '@grevy/protocol';
import { FORM_ID } from '../models/names.js';
import { drawResources } from '../models/resources.js';
import { ADMINISTRATOR } from '../product.js';
import { type JsonSchema, propertyOf, resolved } from '../request-schema.js';
import type { Action } from '../scenario.js';
import { drawRequest } from './draw-request.js';
import { call, userWithReadyRole } from './identity-steps.js';
import type { Fields } from './intention.js';
import { INTENTIONS } from './intentions/intentions.js';
import { DRAWN_OPERATIONS, type DrawnOperation } from './operations.js';
import type { Situation } from './situation.js';

/**
 * Patterns for the API operations that users with the role `requester` or `clerk` have a write permission for. Each scenario
 * sends one operation that matches each pattern.
 */
const TRIED = [
  /^POST \/process-instances$|^CreateProcessInstance/,
  /\{userTaskKey\}\/(assign|group-assignment)|^PATCH \/user-tasks/,
  /\{userTaskKey\}\/completion|^CompleteJob$|\{jobKey\}\/completion$/,
  /^POST \/(documents(\/batch)?$|messages|signals|conditionals|grevy\/timers)|^(BroadcastSignal|EvaluateConditional)$/,
  // This pattern matches every operation, so that the built-in roles other than `requester` and `clerk` are tested too.
  /./,
];

/**
 * Matches the request fields that identify what the request acts on. They are always sent, while the optional fields are tried
 * one at a time.
 */
const SUBJECT = /Key$|^(bpmnProcessId|processDefinitionId|version|tenantId|assignee|requestTimeout)$/;
/** The names of nested request objects whose optional fields are tested one at a time, like those at the top level. */
const WRAPPERS = ['request', 'changeset', 'metadata'];

export function* readyRoleSteps(situation: Situation): Generator<Action, undefined> {
  const { dice, product } = situation;
  const caller = dice.oneOf([...READY_ROLE_IDS, ...TASK_LIST_ROLES, ...TASK_LIST_ROLES]);
  yield* userWithReadyRole(caller, product.installation);
  yield* openTasks(situation, caller);
  for (const pattern of TRIED) {
    const operation = dice.oneOf(DRAWN_OPERATIONS.filter(({ name }) => pattern.test(name)));
    const intention = INTENTIONS.findLast(({ operations }) => operations.test(operation.name));
    for (const tried of [...new Set(schemasOf(operation).flatMap(optionalFieldsOf)), undefined]) {
      const intended = intention?.draw(situation) ?? {};
      const taskKey = intended['userTaskKey'] ?? intended['jobKey'];
      if (typeof taskKey === 'string' && dice.chance(0.7))
        yield call(
          'POST /user-tasks/{userTaskKey}/assignment',
          { userTaskKey: taskKey },
          { assignee: caller },
        );
      const fields = withOnly(tried, schemasOf(operation), intended);
      yield { kind: 'call', caller, request: drawRequest(situation, operation, fields) };
    }
  }
}

/** Starts an instance with two open user tasks, because few scenarios still have an open task at their end. */
function* openTasks({ dice }: Situation, caller: string): Generator<Action, undefined> {
  const text = `process review
  start: startEvent
  native: userTask native=true formId=${FORM_ID} candidateUsers=${caller},ann candidateGroups=sales
  job: userTask candidateUsers=${caller},bob
  flow1: start -> native
  flow2: start -> job`;
  const files = [{ name: 'review.bpmn', text }, ...drawResources(dice, [text])];
  const tenantId = DEFAULT_TENANT_ID;
  yield { kind: 'deploy', caller: ADMINISTRATOR, api: 'rest', tenantId, files };
  yield call('POST /process-instances', {}, { processDefinitionId: 'review', tenantId });
}

function schemasOf({ query, body }: DrawnOperation): readonly JsonSchema[] {
  return [query ?? {}, ...(body?.oneOf?.map(resolved) ?? [body ?? {}])];
}

function optionalFieldsOf(schema: JsonSchema): readonly string[] {
  return Object.keys(schema.properties ?? {}).flatMap((name) => {
    if (WRAPPERS.includes(name)) return optionalFieldsOf(propertyOf(schema, name));
    return schema.required?.includes(name) === true || SUBJECT.test(name) ? [] : name;
  });
}

/**
 * Returns the fields of a request without its optional fields. Only the optional field that `tried` names is kept. If that field
 * has no value yet, it is set to null, and a random value is filled in later.
 */
function withOnly(tried: string | undefined, schemas: readonly JsonSchema[], intended: Fields): Fields {
  const fields = { ...intended };
  for (const schema of schemas) {
    for (const name of optionalFieldsOf(schema))
      fields[name] = name === tried ? (intended[name] ?? null) : undefined;
    for (const name of WRAPPERS.filter((each) => schema.properties?.[each] !== undefined))
      fields[name] = withOnly(tried, [propertyOf(schema, name)], (intended[name] ?? {}) as Fields);
  }
  return fields;
}
