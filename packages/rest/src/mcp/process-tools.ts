/**
 * The MCP tools of `/mcp/processes` (ADR 50). There is one tool for each process with an MCP start event. Three more tools read
 * an instance, its variables and its incidents.
 */
import { MAX_PAGE_ITEMS, type MessageSubscription, type PageRequest, type SearchPage } from '@grevy/api';
import { correlateMessage } from '@grevy/gateway/commands/correlate-message';
import {
  DEFAULT_TENANT_ID,
  documentFromEntries,
  isPermitted,
  keyFromText,
  keyToText,
  NO_KEY,
  unlimitedPermissions,
} from '@grevy/protocol';
import { isRefusedChange } from '../audit/audited-operations.js';
import type { Call } from '../call.js';
import { MAX_TOOL_NAME_LENGTH } from '../limits.js';
import { withStartEventsOnce } from '../messages/start-event-copies.js';
import { readOnlyServer } from '../problem.js';
import type { RestResponse } from '../response.js';
import { found } from '../search.js';
import { operationAt } from './call-operation.js';
import { rawArgumentsIn, rejectPlaceholder } from './tool-arguments.js';
import { isAllowed, type Tool } from './tool.js';
import { TOOLS } from './tools.js';
import { allOf, is, where } from '../conditions.js';

const FOLLOWING_TOOLS = TOOLS.filter(({ listing }) =>
  ['getProcessInstance', 'searchVariables', 'searchIncidents'].includes(listing.name),
);

const CREATION = operationAt('POST', '/process-instances');

/**
 * The filter for the open subscriptions of MCP start events. It selects only the latest version of each process, because older
 * versions have no open start event subscriptions.
 */
const MCP_START_EVENTS = withStartEventsOnce(
  allOf(
    where('processInstanceKey', { operator: '$exists', value: false }),
    is('messageSubscriptionState', 'CREATED'),
    where('toolName', { operator: '$exists', value: true }),
  ),
);

const PROPERTY_PREFIX = 'io.camunda.tool:';

export async function processTools(call: Call): Promise<readonly Tool[]> {
  const starts = await mcpStartEvents(call);
  const counts = new Map(FOLLOWING_TOOLS.map(({ listing }) => [listing.name, 1]));
  for (const name of starts.map(plainNameOf)) counts.set(name, (counts.get(name) ?? 0) + 1);
  const tools = starts.map((start) => {
    const name = plainNameOf(start);
    return processTool(counts.get(name) === 1 ? name : `${name}_${start.messageSubscriptionKey}`, start);
  });
  return [...tools, ...FOLLOWING_TOOLS];
}

/**
 * Returns the MCP start events of the caller's tenants. Permissions are not checked, because starting a process needs no
 * permission to read it.
 */
async function mcpStartEvents(call: Call): Promise<readonly MessageSubscription[]> {
  await call.catchUp();
  const reader = call.withAllPermissions();
  const starts: MessageSubscription[] = [];
  let page: PageRequest = { kind: 'offset', from: 0, limit: MAX_PAGE_ITEMS };
  for (;;) {
    const result: SearchPage<MessageSubscription> = await found(
      'message-subscriptions',
      { filter: MCP_START_EVENTS, sort: [], page },
      reader,
    );
    const cursor = result.page.endCursor;
    starts.push(...result.items);
    if (result.items.length < MAX_PAGE_ITEMS || cursor === null) return starts;
    page = { kind: 'after', cursor, limit: MAX_PAGE_ITEMS };
  }
}

/**
 * Returns the tool name with forbidden characters replaced, because one invalid name makes some clients reject the whole list.
 */
function plainNameOf({ toolName }: MessageSubscription): string {
  return (toolName ?? '').replace(/[^\w.-]/g, '_').slice(0, MAX_TOOL_NAME_LENGTH);
}

function processTool(name: string, start: MessageSubscription): Tool {
  const { processDefinitionId, processDefinitionName } = start;
  return {
    listing: {
      name,
      title: processDefinitionName ?? processDefinitionId,
      description: descriptionOf(start),
      inputSchema: { type: 'object', properties: {}, additionalProperties: true },
      annotations: { readOnlyHint: false },
    },
    writes: true,
    ifTooLarge: '',
    isListedFor: (call) =>
      !call.services.isReadOnly &&
      isAllowed(CREATION, call) &&
      isPermitted(
        unlimitedPermissions(call.access.permissions),
        'PROCESS_DEFINITION.CREATE_PROCESS_INSTANCE',
        processDefinitionId,
      ),
    run: (message, call) => startProcess(start, message, call),
  };
}

/**
 * Builds a tool's description from its purpose and each other property under its own label: `when_to_use` becomes "When to use".
 */
function descriptionOf({ toolProperties, tenantId }: MessageSubscription): string {
  const properties = Object.entries(toolProperties)
    .map(([name, text]) => [name.slice(PROPERTY_PREFIX.length), text.trim()] as const)
    .filter(([name, text]) => name !== 'name' && text !== '');
  const labelled = properties
    .filter(([name]) => name !== 'purpose')
    .map(([name, text]) => `${name.charAt(0).toUpperCase()}${name.slice(1).replaceAll('_', ' ')}: ${text}`);
  const purpose = properties.filter(([name]) => name === 'purpose').map(([, text]) => text);
  const tenant = tenantId === DEFAULT_TENANT_ID ? [] : [`Tenant: ${tenantId}`];
  return [...purpose, ...labelled, ...tenant].join('\n\n');
}

/** Starts the process of a tool. The tool's arguments become the variables of the start event's message. */
async function startProcess(
  start: MessageSubscription,
  message: Uint8Array,
  call: Call,
): Promise<RestResponse> {
  if (call.services.isReadOnly) throw readOnlyServer();
  const { messageName, tenantId, processDefinitionId } = start;
  const toolName = start.toolName ?? '';
  const processDefinitionKey = keyFromText(start.processDefinitionKey ?? '') ?? NO_KEY;
  const variables = documentFromEntries(rawArgumentsIn(message));
  rejectPlaceholder(variables, call.access);
  try {
    const { processInstanceKey } = await call.send(correlateMessage, {
      name: messageName,
      correlationKey: '',
      variables,
      tenantId,
      tool: { toolName, processDefinitionKey },
    });
    return { processInstanceKey: keyToText(processInstanceKey) };
  } catch (error) {
    if (isRefusedChange(CREATION, error)) {
      const change = {
        entityType: 'PROCESS_INSTANCE',
        operationType: 'CREATE',
        entityKey: processDefinitionId,
      } as const;
      await call.services.gateway.audit.refused({ ...change, tenantId, toolName }, error.message, call);
    }
    throw error;
  }
}
