/** What the server must know before the first record: templates, and when old indices are deleted (spec 04 §B4, §B8). */
import { HttpStatusError } from '@grevy/exporter-api';
import type { ValueType } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { propertiesOf } from './index-fields.js';
import type { RetentionPolicy } from './retention-policy.js';
import { putAcknowledged, type ServerPreparation } from './server-preparation.js';
import { componentTemplate, indexTemplate } from './templates.js';
import { addedValueFields } from './value-mappings.js';

/** Statuses that another attempt would get again. */
const FINAL_REFUSALS: ReadonlySet<number> = new Set([400, 403, 404]);

/** @throws {Error} when the server refuses or cannot be reached */
export async function prepareServer(preparation: ServerPreparation, policy: RetentionPolicy): Promise<void> {
  const { index, retention } = preparation.configuration;
  if (retention.enabled && retention.managePolicy) await policy.put(preparation);
  if (index.createTemplate) await putTemplates(preparation, policy);
  for (const valueType of preparation.configuration.valueTypes) await extendIndices(preparation, valueType);
  if (retention.enabled) return policy.attach(preparation);
  if (!retention.managePolicy) return;
  // A server without such policies has none to take away.
  await policy.detach(preparation).catch((error: unknown) => {
    preparation.logger.debug(messageOf(error));
  });
}

async function putTemplates(preparation: ServerPreparation, policy: RetentionPolicy): Promise<void> {
  const { configuration, names } = preparation;
  await putAcknowledged(
    preparation,
    'put component template',
    `/_component_template/${encodeURIComponent(configuration.index.prefix)}`,
    componentTemplate(
      configuration,
      await policy.templateSettings(preparation, 'component_template', configuration.index.prefix),
    ),
  );
  // One after the other: the server takes them so anyway, and those that wait there would run into the time limit.
  for (const valueType of configuration.valueTypes) {
    const policySettings = await policy.templateSettings(
      preparation,
      'index_template',
      names.template(valueType),
    );
    await putAcknowledged(
      preparation,
      'put index template',
      `/_index_template/${encodeURIComponent(names.template(valueType))}`,
      indexTemplate(valueType, configuration, names, policySettings),
    );
  }
}

/** A template applies only to new indices, and the strict index of the current day would refuse a field that an upgrade adds. */
async function extendIndices(preparation: ServerPreparation, valueType: ValueType): Promise<void> {
  const { configuration, names, logger } = preparation;
  const added = addedValueFields(configuration.recordFormat, valueType);
  if (added.size === 0) return;
  const path = `/${encodeURIComponent(names.template(valueType))}_*/_mapping?allow_no_indices=true`;
  const mapping = { properties: { value: { properties: propertiesOf(added) } } };
  try {
    await putAcknowledged(preparation, 'add fields to existing indices', path, mapping);
  } catch (error) {
    // There may be no index yet, or one that has the fields with other types.
    const { cause } = error instanceof Error ? error : { cause: undefined };
    if (!(cause instanceof HttpStatusError) || !FINAL_REFUSALS.has(cause.status)) throw error;
    if (cause.status !== 404) logger.warn(messageOf(error));
  }
}
