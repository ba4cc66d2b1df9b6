/** All tools: the 17 of Camunda 8.9 (spec 33 §4), then Grevy's own. */
import { documentFromEntries, type JsonText } from '@grevy/protocol';
import { DEFAULT_TOOL_PAGE_ITEMS } from '../limits.js';
import { callOperation, operationAt } from './call-operation.js';
import { CHECK_MODELS_OPERATION } from './tools/check-models.js';
import { createProcessInstance } from './tools/create-process-instance.js';
import { CORRECTION_ARGUMENTS, resolveIncident } from './tools/resolve-incident.js';
import { getWaitingReasons, searchMessages } from './tools/waiting-reasons.js';
import { membersOf, type ToolArguments } from './tool-arguments.js';
import { type Tool, tool } from './tool.js';

const OPERATORS =
  'A filter field takes a value, or where allowed an object with $eq, $neq, $in, $exists, $like (wildcard *), $gt or $lt.';
const VALUES_ARE_JSON = 'Variable values are JSON text, so the string gold is "\\"gold\\"".';

export const TOOLS: readonly Tool[] = [
  tool({
    name: 'getClusterStatus',
    description: 'Check whether the cluster is healthy, which means that a partition has a healthy leader.',
    operation: operationAt('GET', '/status'),
    run: async (operation, given, call) =>
      (await callOperation(operation, given, call)) ?? { status: 'HEALTHY' },
  }),
  getTool(
    'getTopology',
    '/topology',
    'Get the brokers and partitions of the cluster, with their roles and health.',
  ),
  searchTool('searchIncidents', '/incidents/search', 'Search incidents. Open ones have the state ACTIVE.'),
  getTool('getIncident', '/incidents/{incidentKey}', 'Get an incident with its error message.'),
  tool({
    name: 'resolveIncident',
    description:
      'Retry what an incident has stopped. A job without retries gets one first. Unless the cause was fixed, a new incident follows. ' +
      'Edits correct the data first, also in the copies that the step reads; check them with previewCorrection. ' +
      'Variables replace whole values. Give scopeId, refresh or force only if a rejection asks for it.',
    operation: operationAt('POST', '/incidents/{incidentKey}/resolution'),
    moreArguments: CORRECTION_ARGUMENTS,
    run: resolveIncident,
  }),
  searchTool(
    'searchProcessDefinitions',
    '/process-definitions/search',
    'Search deployed processes and their versions.',
  ),
  getTool(
    'getProcessDefinition',
    '/process-definitions/{processDefinitionKey}',
    'Get one version of a process.',
  ),
  getTool(
    'getProcessDefinitionXml',
    '/process-definitions/{processDefinitionKey}/xml',
    'Get the BPMN XML of one version of a process.',
  ),
  searchTool(
    'searchProcessInstances',
    '/process-instances/search',
    `Search process instances. ${VALUES_ARE_JSON}`,
  ),
  getTool(
    'getProcessInstance',
    '/process-instances/{processInstanceKey}',
    'Get the state of a process instance.',
  ),
  tool({
    name: 'createProcessInstance',
    description:
      'Start a process instance. Give either processDefinitionId (the latest version by default) or processDefinitionKey. ' +
      'With awaitCompletion, wait up to requestTimeout milliseconds for its end and return its variables; after a timeout it keeps running. ' +
      'Give each new instance its own idempotencyKey: a call that is repeated with the same key starts nothing twice.',
    operation: operationAt('POST', '/process-instances'),
    run: createProcessInstance,
    moreArguments: { idempotencyKey: { type: 'string' } },
  }),
  searchTool(
    'searchUserTasks',
    '/user-tasks/search',
    `Search user tasks. Open ones have the state CREATED. ${VALUES_ARE_JSON}`,
  ),
  getTool('getUserTask', '/user-tasks/{userTaskKey}', 'Get a user task.'),
  tool({
    name: 'assignUserTask',
    description:
      'Assign a user task to a user. With allowOverride false, this fails if it is assigned already.',
    operation: operationAt('POST', '/user-tasks/{userTaskKey}/assignment'),
  }),
  searchTool(
    'searchUserTaskVariables',
    '/user-tasks/{userTaskKey}/effective-variables/search',
    'Search the variables that a user task sees. Values are JSON text.',
  ),
  searchTool(
    'searchVariables',
    '/variables/search',
    `Search variables. Long values are truncated. ${VALUES_ARE_JSON}`,
  ),
  getTool('getVariable', '/variables/{variableKey}', 'Get a variable with its whole value, as JSON text.'),

  tool({
    name: 'getWaitingReasons',
    description:
      'Explain why a process instance does not continue: its incidents, jobs, user tasks, timers, messages and joins, ' +
      'and the messages that nearly reached it. For the reason CALLED_PROCESS, call this again with the called instance.',
    operation: operationAt('GET', '/grevy/process-instances/{processInstanceKey}/waiting-reasons'),
    run: getWaitingReasons,
  }),
  tool({
    name: 'previewCorrection',
    description:
      'Show what the edits of resolveIncident would do, and change nothing: the inputs of the failed step before and after, ' +
      'and what keeps an old value. Without edits, list the fields of the case that the step reads. Values in the result are JSON text.',
    operation: operationAt('POST', '/grevy/incidents/{incidentKey}/correction/dry-run'),
    moreArguments: CORRECTION_ARGUMENTS,
    ifTooLarge: 'Leave out otherIncidentKeys, or read the variables with searchVariables.',
  }),
  tool({
    name: 'waitForNextStep',
    description:
      'Wait up to requestTimeout milliseconds until a process instance has an open user task or an incident, reaches one of ' +
      'elementIds, or ends. With onlyNamed, only elementIds and the end count. After the status TIMEOUT, you can call again.',
    operation: operationAt('POST', '/grevy/process-instances/{processInstanceKey}/next-step'),
    ifTooLarge: 'Fetch fewer variables, or name elements with onlyNamed.',
  }),
  tool({
    name: 'searchMessages',
    description:
      'Explain why a message has not arrived: the newest messages and open subscriptions, each with its near misses, ' +
      'such as another spelling of the correlation key or an expired time to live.',
    operation: operationAt('POST', '/grevy/messages/search'),
    run: searchMessages,
    ifTooLarge: 'Lower the limit, or give a messageName.',
  }),
  tool({
    name: 'checkModels',
    description:
      'Check BPMN, DMN and form files without deploying them: what would be rejected or ignored, with line and element, ' +
      'and which workers and connectors they need. The name of a model must end in .bpmn, .dmn, .form or .rpa. ' +
      'It needs the permission to deploy.',
    operation: CHECK_MODELS_OPERATION,
    isRestricted: true,
    ifTooLarge: 'Check fewer files at once.',
  }),
];

function getTool(name: string, path: string, description: string): Tool {
  return tool({ name, description, operation: operationAt('GET', path) });
}

function searchTool(name: string, path: string, description: string): Tool {
  return tool({
    name,
    description: `${description} ${OPERATORS}`,
    operation: operationAt('POST', path),
    run: (operation, given, call) => callOperation(operation, withSmallPage(given), call),
    ifTooLarge: 'Lower page.limit, or narrow the filter.',
  });
}

/** Gives a search a small default page, because the REST API's default would fill much of a model's context. */
function withSmallPage(given: ToolArguments): ToolArguments {
  const page = given.get('page');
  const members = membersOf(page);
  // A page that is not an object is left for the operation to reject.
  if (page?.startsWith('{') === false || (members.get('limit') ?? 'null') !== 'null') return given;
  const limited = new Map(members).set('limit', String(DEFAULT_TOOL_PAGE_ITEMS) as JsonText);
  return new Map(given).set('page', documentFromEntries(limited));
}
