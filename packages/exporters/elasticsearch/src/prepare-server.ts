/** Sets up the index templates and the retention policy before the first record is exported (spec 04 §B4, §B8). */
import { HttpStatusError } from '@grevy/exporter-api';
import type { ValueType } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { propertiesOf } from './index-fields.js';
import type { RetentionPolicy } from './retention-policy.js';
import { putAcknowledged, type ServerPreparation } from './server-preparation.js';
import { componentTemplate, indexTemplate } from './templates.js';
import { addedValueFields } from './value-mappings.js';

/** The HTTP statuses for which a retry would fail in the same way. */
const FINAL_REFUSALS: ReadonlySet<number> = new Set([400, 403, 404]);

/**
 * Installs the retention policy and the index templates, and updates the existing indices.
 * @throws {Error} if the server rejects a request or cannot be reached
 */
export async function prepareServer(preparation: ServerPreparation, policy: RetentionPolicy): Promise<void> {
  const { index, retention } = preparation.configuration;
  if (retention.enabled && retention.managePolicy) await policy.put(preparation);
  if (index.createTemplate) await putTemplates(preparation, policy);
  for (const valueType of preparation.configuration.valueTypes) await extendIndices(preparation, valueType);
  if (retention.enabled) return policy.attach(preparation);
  if (!retention.managePolicy) return;
  // A failure is only logged, because a server that does not support retention policies has none to detach.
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
  // The templates are sent one at a time. The server processes them serially anyway, and queued requests would time out.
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

/**
 * Adds new fields to the mappings of existing indices. Templates apply only to new indices, so today's strict index would reject
 * a field that an upgrade adds.
 */
async function extendIndices(preparation: ServerPreparation, valueType: ValueType): Promise<void> {
  const { configuration, names, logger } = preparation;
  const added = addedValueFields(configuration.recordFormat, valueType);
  if (added.size === 0) return;
  const path = `/${encodeURIComponent(names.template(valueType))}_*/_mapping?allow_no_indices=true`;
  const mapping = { properties: { value: { properties: propertiesOf(added) } } };
  try {
    await putAcknowledged(preparation, 'add fields to existing indices', path, mapping);
  } catch (error) {
    // Three refusals are tolerated: an index already has these fields with other types (400), the user lacks the permission
    // (403), or no index exists yet (404).
    const { cause } = error instanceof Error ? error : { cause: undefined };
    if (!(cause instanceof HttpStatusError) || !FINAL_REFUSALS.has(cause.status)) throw error;
    if (cause.status !== 404) logger.warn(messageOf(error));
  }
}
