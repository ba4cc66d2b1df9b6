/** Retention in Elasticsearch: a policy of its index lifecycle management (spec 04 §B8). */
import { HttpStatusError } from '@grevy/exporter-api';
import { messageOf } from '@grevy/protocol/message-of';
import { ownIndexPatterns, pathLists, type RetentionPolicy, type TemplateKind } from './retention-policy.js';
import type { SearchConfiguration } from './search-configuration.js';
import { failedTo, putAcknowledged, type ServerPreparation } from './server-preparation.js';

/**
 * The query that reads each index's policy. It also requests the UUID, because the response would otherwise omit indices without
 * a policy.
 */
const READ_SETTINGS = 'filter_path=*.settings.index.lifecycle.name,*.settings.index.uuid';

interface WithSettings {
  readonly settings?: { readonly index?: { readonly lifecycle?: { readonly name?: string } } };
}

type StoredTemplates = Partial<
  Record<`${TemplateKind}s`, readonly Partial<Record<TemplateKind, { readonly template?: WithSettings }>>[]>
>;

export function lifecyclePolicy(retention: SearchConfiguration['retention']): RetentionPolicy {
  const { enabled, managePolicy, minimumAge, policyName } = retention;
  const phases = { delete: { min_age: minimumAge, actions: { delete: {} } } };
  const path = `/_ilm/policy/${encodeURIComponent(policyName)}`;
  return {
    templateSettings: async (...template) => {
      if (enabled) return { 'index.lifecycle.name': policyName };
      return managePolicy ? {} : { 'index.lifecycle.name': await policyOfTemplate(...template) };
    },
    put: (preparation) =>
      putAcknowledged(preparation, 'put index lifecycle management policy', path, { policy: { phases } }),
    attach: async (preparation) => {
      const { unmanaged, hasOthers } = await indicesByPolicy(preparation);
      const patterns = ownIndexPatterns(preparation.names, preparation.configuration);
      await setPolicy(preparation, hasOthers ? unmanaged : patterns, policyName);
    },
    detach: async (preparation) => {
      const { own } = await indicesByPolicy(preparation);
      await setPolicy(preparation, own, null).catch((error: unknown) => {
        preparation.logger.warn(
          `Retention is disabled, but the policy ${policyName} may still delete indices: ${messageOf(error)}`,
        );
      });
    },
  };
}

/**
 * Groups the exporter's indices by lifecycle policy. It warns about indices that have a policy other than the configured one, as
 * happens after `policyName` was changed.
 */
async function indicesByPolicy({ client, configuration, names, logger, signal }: ServerPreparation) {
  const { policyName } = configuration.retention;
  const indices: Record<string, WithSettings> = {};
  for (const patterns of pathLists(ownIndexPatterns(names, configuration))) {
    const path = `/${patterns}/_settings?allow_no_indices=true&${READ_SETTINGS}`;
    const response = client.send({ method: 'GET', path, body: '' }, signal);
    Object.assign(indices, await response.catch(failedTo('read the lifecycle settings of indices')));
  }
  const having = (policy: string | undefined) =>
    Object.keys(indices).filter((index) => policyIn(indices[index]) === policy);
  const others = new Set(Object.values(indices).flatMap((index) => policyIn(index) ?? []));
  others.delete(policyName);
  for (const other of others)
    logger.warn(
      `Indices such as ${having(other)[0]} keep the lifecycle policy ${other}, which is not retention.policyName`,
    );
  return { own: having(policyName), unmanaged: having(undefined), hasOthers: others.size > 0 };
}

async function policyOfTemplate(
  { client, signal }: ServerPreparation,
  kind: TemplateKind,
  name: string,
): Promise<string | undefined> {
  const path = `/_${kind}/${encodeURIComponent(name)}`;
  try {
    const stored = (await client.send({ method: 'GET', path, body: '' }, signal)) as StoredTemplates;
    return policyIn(stored[`${kind}s`]?.[0]?.[kind]?.template);
  } catch (error) {
    const isMissing = error instanceof HttpStatusError && error.status === 404;
    return isMissing ? undefined : failedTo(`read the template ${name}`)(error);
  }
}

function policyIn(holder: WithSettings | undefined): string | undefined {
  return holder?.settings?.index?.lifecycle?.name || undefined;
}

async function setPolicy(
  preparation: ServerPreparation,
  indices: readonly string[],
  name: string | null,
): Promise<void> {
  for (const list of pathLists(indices)) {
    const path = `/${list}/_settings?allow_no_indices=true&ignore_unavailable=true`;
    await putAcknowledged(preparation, 'update indices lifecycle settings', path, {
      index: { lifecycle: { name } },
    });
  }
}
