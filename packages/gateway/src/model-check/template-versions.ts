/**
 * Reports connector templates that are newer than Grevy knows, because the connector would ignore the inputs that they have added
 * (ADR 157).
 */
import { type ExternalNeed, ZEEBE_NAMESPACE } from '@grevy/bpmn';
import { CONNECTOR_NAMES } from '@grevy/api/connector-types';
import { placeOf } from '../model-warnings/model-place.js';
import type { Finding } from './finding.js';

/**
 * The newest known version of each template, by template ID without the suffix `.vN`. Templates built on the REST connector are
 * not listed, because they only fill its inputs.
 */
const NEWEST_TEMPLATES: ReadonlyMap<string, { readonly generation: number; readonly version: number }> =
  new Map([
    ['io.camunda.connectors.HttpJson', { generation: 2, version: 19 }],
    ['io.camunda.connectors.GraphQL', { generation: 1, version: 14 }],
    ['io.camunda.connectors.Jdbc', { generation: 1, version: 6 }],
    ['io.camunda.connectors.email', { generation: 1, version: 7 }],
    ['io.camunda.connectors.SendGrid', { generation: 2, version: 5 }],
    ['io.camunda.connectors.Slack', { generation: 1, version: 13 }],
    ['io.camunda.connectors.KAFKA', { generation: 1, version: 7 }],
  ]);

export function newerTemplateFindings({ element, type }: ExternalNeed): readonly Finding[] {
  const id = element.attribute('modelerTemplate', ZEEBE_NAMESPACE) ?? '';
  const [, name = '', generation] = /^(.*)\.v(\d+)$/.exec(id) ?? [];
  const known = NEWEST_TEMPLATES.get(name);
  if (known === undefined || !CONNECTOR_NAMES.has(type)) return [];
  const version = Number(element.attribute('modelerTemplateVersion', ZEEBE_NAMESPACE) ?? 1);
  const isNewer = (Number(generation) - known.generation || version - known.version) > 0;
  if (!isNewer) return [];
  const message =
    `Version ${version} of the template '${id}' is newer than Grevy knows, which is version ${known.version} of '${name}.v${known.generation}'. ` +
    'The connector ignores the inputs that were added since. Check that the element needs none of them, or upgrade Grevy.';
  return [{ ...placeOf(element), kind: 'connector-input', type, message }];
}
