/** The access oracle checks that callers can see and change exactly what docs/reference/permissions.md allows. */
import { type Exchange, type Oracle, Violation } from '../../oracle.js';
import { ADMINISTRATOR, type Product, type Request } from '../../product.js';
import { CHANGE_RULES, WITHOUT_COMMAND } from './change-rules.js';
import { Directory } from './directory.js';
import { checkItemsShown, checkTenantsShown } from './disclosure.js';
import { checkEffects, commandsOfCaller } from './effects.js';
import { Entities } from './entities.js';
import { isDeniedForDocuments } from './erased-documents.js';
import {
  fieldsOf,
  isAccepted,
  isDenial,
  isUnauthenticated,
  keysIn,
  listOf,
  objectOf,
  textOf,
} from './exchange.js';
import { checkLooksUnknown } from './hidden-keys.js';
import { checkNarrowed, NARROWED_SEARCHES } from './narrowed-searches.js';
import { anyOf, drawProbe } from './probes.js';
import { READ_RULES } from './read-rules.js';
import type { Verdict } from './request-rule.js';
import { isDefaultRole, type Rights } from './rights.js';
import { checkSecretAccess } from './secrets.js';
import { checkSummary } from './summaries.js';
import { isAbsent, isOfTaskList } from './task-list.js';
import { checkWorkload, WORKLOAD } from './workload.js';

/** The operations that the ready role `support` allows without a permission. */
const REPAIRS: readonly string[] = [
  ...['SetVariables', 'ResolveIncident', 'UpdateJobRetries'],
  'PUT /element-instances/{elementInstanceKey}/variables',
  'POST /incidents/{incidentKey}/resolution',
  'POST /grevy/incidents/{incidentKey}/correction',
  'POST /grevy/incidents/{incidentKey}/correction/dry-run',
  'POST /grevy/incidents/correction/dry-run',
  'POST /grevy/element-instances/{elementInstanceKey}/variable-edits',
  'POST /grevy/element-instances/{elementInstanceKey}/variable-edits/dry-run',
  'POST /grevy/jobs/retry-now',
  'POST /messages/correlation',
  'POST /grevy/messages/request-reply',
  'POST /process-instances/incident-resolution',
  'POST /process-instances/{processInstanceKey}/incident-resolution',
  'POST /grevy/process-instances/incident-resolution/count',
];
const PROBES_PER_INSPECTION = 25;

export function accessOracle(product: Product, random: () => number): Oracle {
  return product.installation.hasAuthorizations ? new AccessOracle(product, random) : {};
}

class AccessOracle implements Oracle {
  readonly #product: Product;
  readonly #random: () => number;
  readonly #directory: Directory;
  readonly #entities = new Entities();
  readonly #callers = new Set<string>();
  #appliedCount = 0;

  constructor(product: Product, random: () => number) {
    this.#product = product;
    this.#random = random;
    this.#directory = new Directory(product.installation.hasTenants);
  }

  async afterCall(exchange: Exchange): Promise<void> {
    const { caller, request, response, records } = exchange;
    if (caller !== ADMINISTRATOR) this.#callers.add(caller);
    const [first] = records;
    this.#applyUpTo(
      first === undefined ? undefined : this.#product.records.indexOf(first, this.#appliedCount),
    );
    const isRepair = REPAIRS.includes(request.operation) || updatesOnlyRetries(request);
    const rights = this.#directory.rightsOf(caller, 'all', isRepair);
    const rule = READ_RULES[request.operation] ?? CHANGE_RULES[request.operation];
    if (rule === undefined) throw new Violation(`access: ${request.operation} has a rule`, 'It has none.');
    const context = { rights, entities: this.#entities, fields: fieldsOf(request) };
    const unlimited = this.#directory.rightsOf(caller, 'beyond the task list', isRepair);
    const countsAllRights =
      request.operation in READ_RULES ||
      isOfTaskList(request, { ...context, product: this.#product, directory: this.#directory });
    // The permissions of the roles `requester` and `clerk` count only for requests of the kind that the task list sends. If the
    // oracle cannot tell whether this is such a request, it trusts the server: the permissions count exactly if the request was
    // accepted.
    const counted = (countsAllRights ?? isAccepted(response)) ? rights : unlimited;
    const verdict = rule({ ...context, rights: counted });
    checkEffects(exchange, counted, this.#entities);
    checkResultOfInstance(exchange, unlimited);
    checkSecretAccess(exchange, rights);
    this.#applyUpTo(undefined);
    if (isUnauthenticated(response)) return;
    checkTenantsShown(exchange, rights, this.#entities);
    if (
      verdict === true &&
      isDenial(response) &&
      !(await isDeniedForDocuments(this.#product, exchange, this.#directory))
    )
      checkDenial(exchange, rights);
    if (request.operation in READ_RULES) await this.#checkRead(exchange, rights, verdict);
    else if (response.isSuccess) return checkChange(exchange, verdict);
    await this.#checkForeignKeys(exchange, rights);
  }

  async inspect(): Promise<void> {
    for (let count = 0; count < PROBES_PER_INSPECTION; count++) {
      const caller = anyOf([...this.#callers], this.#random);
      const request = drawProbe(this.#product.records, this.#random);
      if (caller === undefined || request === undefined) continue;
      const response = await this.#product.call(caller, request);
      await this.afterCall({ caller, request, response, records: [] });
    }
  }

  async #checkRead(exchange: Exchange, rights: Rights, verdict: Verdict): Promise<void> {
    const { request, response } = exchange;
    if (!response.isSuccess) return;
    if (request.operation === WORKLOAD) return checkWorkload(this.#product, exchange);
    checkItemsShown(exchange, rights, this.#entities);
    if (NARROWED_SEARCHES.includes(request.operation)) await this.#checkNarrowed(request, rights);
    const administrator = this.#directory.rightsOf(ADMINISTRATOR);
    if (rights.username !== ADMINISTRATOR && administrator.hasTenantsOf(rights))
      await checkSummary(this.#product, exchange, rights, administrator, this.#entities);
    if (verdict !== false) return;
    // The read succeeded although the caller lacks the permission. That is acceptable for statistics about one entity, provided
    // that the response is the same as for an unknown key.
    const keys = request.api === 'rest' ? keysIn(request.path ?? null) : [];
    if (keys.length === 0) throw unpermitted(exchange);
    await checkLooksUnknown(this.#product, exchange, keys, 'without the permission');
  }

  async #checkNarrowed(request: Request, rights: Rights): Promise<void> {
    if (request.api !== 'rest' || rights.username === ADMINISTRATOR) return;
    // The check compares the user's result with the administrator's. It is therefore skipped unless the administrator belongs to
    // all of the user's tenants.
    if (this.#directory.rightsOf(ADMINISTRATOR).hasTenantsOf(rights))
      await checkNarrowed(this.#product, request, rights, this.#entities);
  }

  async #checkForeignKeys(exchange: Exchange, rights: Rights): Promise<void> {
    const foreignKeys = keysIn(exchange.request).filter((key) => {
      const tenantIds = this.#entities.tenantsOfBatch(key) ?? [this.#entities.get(key)?.tenantId];
      return tenantIds.some((tenantId) => tenantId !== undefined && !rights.hasTenant(tenantId));
    });
    if (foreignKeys.length > 0)
      await checkLooksUnknown(this.#product, exchange, foreignKeys, 'of another tenant');
  }

  #applyUpTo(end: number | undefined): void {
    const records = this.#product.records.slice(this.#appliedCount, end);
    this.#appliedCount += records.length;
    for (const record of records) {
      if (record.recordType !== 'EVENT') continue;
      this.#directory.apply(record);
      this.#entities.apply(record);
    }
  }
}

function updatesOnlyRetries(request: Request): boolean {
  const { timeout, priority } = objectOf(fieldsOf(request)['changeset']);
  return request.operation === 'PATCH /jobs/{jobKey}' && (timeout ?? priority ?? null) === null;
}

function checkResultOfInstance({ request, response }: Exchange, unlimited: Rights): void {
  if (!['POST /process-instances', 'CreateProcessInstanceWithResult'].includes(request.operation)) return;
  const { variables, processDefinitionId, bpmnProcessId } = objectOf(response.body);
  if (
    isAbsent(variables) ||
    unlimited.onProcess('CREATE_PROCESS_INSTANCE', textOf(processDefinitionId ?? bpmnProcessId))
  )
    return;
  throw new Violation('access: a requester gets the variables of a result', JSON.stringify(variables));
}

function checkChange(exchange: Exchange, verdict: Verdict): void {
  const { operation } = exchange.request;
  if (verdict === false) throw unpermitted(exchange);
  // A dry run needs the same permissions as the real change, but it writes no command that could be checked.
  if (operation.endsWith('dry-run')) return;
  // An erasure that finds no finished case starts no batch operation, and responds with a null key.
  if (operation.endsWith('/erasure') && objectOf(exchange.response.body)['batchOperationKey'] === null)
    return;
  if (commandsOfCaller(exchange).length === 0 && !(operation in WITHOUT_COMMAND))
    throw new Violation(`access: no command of ${operation} names its caller`, exchange.caller);
}

/**
 * Checks a request that was denied although the caller has the permission. Such a denial is correct only if the caller is not in
 * the tenant, or if nobody may change the target.
 */
function checkDenial({ request, response }: Exchange, rights: Rights): void {
  const fields = fieldsOf(request);
  const message = JSON.stringify(response.body);
  const tenantIds = [textOf(fields['tenantId']), ...listOf(fields['tenantIds']).map(textOf), '<default>'];
  if (/tenant/i.test(message) && tenantIds.some((id) => id !== '' && !rights.hasTenant(id))) return;
  const isBuiltIn =
    fields['tenantId'] === '<default>' ||
    isDefaultRole(textOf(fields['roleId'])) ||
    /^\d{1,9}$/.test(textOf(fields['authorizationKey']));
  if (isBuiltIn && /^(POST|PUT|DELETE) \/(tenants|roles|authorizations)/.test(request.operation)) return;
  if (message.includes('zeebe.clock.controlled')) return;
  throw new Violation(
    `access: ${request.operation} is denied despite the permission`,
    `${rights.username}: ${message}`,
  );
}

function unpermitted({ caller, request, response }: Exchange): Violation {
  const detail = `${caller} gets ${response.status} ${JSON.stringify(response.body)}`;
  return new Violation(`access: ${request.operation} succeeds without the permission`, detail);
}
