/** Keeps track of the tokens that wait at joining gateways. */
import type { Tables } from '../../projection/tables.js';
import type { ElementInstanceRow } from '../element-instances/row.js';
import type { ProcessInstanceRow } from '../process-instances/row.js';
import { textOf, waitingTokens } from './waiting-tokens.js';

export function tokenArrived(tables: Tables, scopeKey: number, definition: number, flow: number): void {
  if (!tables.joins.of(definition).gatewayBehind.has(flow)) return;
  changeTokens(tables, scopeKey, (tokens) => tokens.set(flow, (tokens.get(flow) ?? 0) + 1));
}

export function tokensImported(tables: Tables, scopeKey: number, flow: number, count: number): void {
  changeTokens(tables, scopeKey, (tokens) => tokens.set(flow, count));
}

/** Removes a waiting token that a migration has taken off its flow. */
export function tokenDeleted(tables: Tables, scopeKey: number, flow: number): void {
  changeTokens(tables, scopeKey, (tokens) => takeToken(tokens, flow));
}

/**
 * Removes the tokens that an activated gateway consumes: one from each flow that has any. If a parallel gateway lacks a token on
 * some flow, a client has activated it directly, and it consumes none.
 */
export function gatewayActivated(
  tables: Tables,
  scopeKey: number,
  definition: number,
  gateway: number,
  needsAllFlows: boolean,
): void {
  const flows = tables.joins.of(definition).flowsInto.get(gateway);
  if (flows === undefined) return;
  changeTokens(tables, scopeKey, (tokens) => {
    if (needsAllFlows && !flows.every((flow) => tokens.has(flow))) return;
    for (const flow of flows) takeToken(tokens, flow);
  });
}

function takeToken(tokens: Map<number, number>, flow: number): void {
  const left = (tokens.get(flow) ?? 0) - 1;
  if (left > 0) tokens.set(flow, left);
  else tokens.delete(flow);
}

function changeTokens(tables: Tables, scopeKey: number, change: (tokens: Map<number, number>) => void): void {
  const instance = tables.processInstances.find(scopeKey);
  const element = instance === undefined ? tables.elementInstances.find(scopeKey) : undefined;
  const tokens = new Map(waitingTokens((instance ?? element)?.tokens ?? null));
  change(tokens);
  const text = { tokens: textOf(tokens) };
  if (instance !== undefined)
    tables.processInstances.change(instance, text satisfies Partial<ProcessInstanceRow>);
  if (element !== undefined)
    tables.elementInstances.change(element, text satisfies Partial<ElementInstanceRow>);
}
