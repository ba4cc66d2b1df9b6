/** What the server must know before the first record: templates, and when old indices are deleted (spec 04 §B4, §B8). */
import { messageOf } from '@grevy/protocol/message-of';
import type { RetentionPolicy } from './retention-policy.js';
import { putAcknowledged, type ServerPreparation } from './server-preparation.js';
import { componentTemplate, indexTemplate } from './templates.js';

/** @throws {Error} when the server refuses or cannot be reached */
export async function prepareServer(preparation: ServerPreparation, policy: RetentionPolicy): Promise<void> {
  const { index, retention } = preparation.configuration;
  if (retention.enabled) await policy.put(preparation);
  if (index.createTemplate) await putTemplates(preparation, retention.enabled ? policy.indexSettings : {});
  if (retention.enabled) return policy.attach(preparation);
  // A server without such policies has none to take away.
  await policy.detach(preparation).catch((error: unknown) => {
    preparation.logger.debug(messageOf(error));
  });
}

async function putTemplates(preparation: ServerPreparation, policySettings: object): Promise<void> {
  const { configuration, names } = preparation;
  await putAcknowledged(
    preparation,
    'put component template',
    `/_component_template/${encodeURIComponent(configuration.index.prefix)}`,
    componentTemplate(configuration, policySettings),
  );
  // One after the other: the server takes them so anyway, and those that wait there would run into the time limit.
  for (const valueType of configuration.valueTypes) {
    await putAcknowledged(
      preparation,
      'put index template',
      `/_index_template/${encodeURIComponent(names.template(valueType))}`,
      indexTemplate(valueType, configuration, names, policySettings),
    );
  }
}
