/**
 * Deploying or migrating to an unchanged model has no finding. After the last step, the oracle checks every running version against
 * its own files. An instance that still has parts of another version has a changed model, so those parts are left out.
 */
import type { BoundModel, InstanceGroup, RunningVersion } from '@grevy/api';
import { readModels } from '@grevy/gateway/model-check/read-models';
import { checkRelease } from '@grevy/gateway/model-check/release/check-release';
import type { RunningServer } from '@grevy/gateway/model-check/release/running-server';
import { keyToText } from '@grevy/protocol';
import { type Oracle, Violation, withoutValues } from '../../oracle.js';
import { ADMINISTRATOR, type Json, type Product, type RestRequest } from '../../product.js';
import { type Item, itemIn, itemsIn, textIn } from '../searches/item.js';

const EXTENSIONS: Readonly<Record<BoundModel['kind'], string>> = {
  process: 'bpmn',
  decision: 'dmn',
  form: 'form',
};
const DEFINITION = '/grevy/process-definitions/{processDefinitionKey}';

export function unchangedModelsOracle(product: Product): Oracle {
  const read = async (operation: string, request: Partial<RestRequest>): Promise<Item> => {
    const { isSuccess, body } = await product.call(ADMINISTRATOR, { api: 'rest', operation, ...request });
    return isSuccess ? itemIn(body) : {};
  };
  // The responses have these types, which the oracles of searches check.
  const items = async <Each>(operation: string, request: Partial<RestRequest>) =>
    itemsIn((await read(operation, request))['items']) as unknown as readonly Each[];

  async function checkDeployment(version: RunningVersion): Promise<void> {
    const path = { processDefinitionKey: version.processDefinitionKey };
    const modelsOf = (processDefinitionKey: string) =>
      items<BoundModel>(`GET ${DEFINITION}/models`, { path: { processDefinitionKey } });
    const bound = await modelsOf(version.processDefinitionKey);
    const files = [...new Map(bound.map((model) => [model.base64, model])).values()].map(
      ({ key, kind, base64 }) => {
        const name = `${key}.${EXTENSIONS[kind]}`;
        return { name, path: name, content: Buffer.from(base64, 'base64') };
      },
    );
    // One deployment cannot have two versions of a model.
    if (new Set(bound.map(({ kind, id }) => `${kind} ${id}`)).size < bound.length) return;
    const unused = () => Promise.reject(new Error('The check needs no form and no schedule.'));
    const server: RunningServer = {
      ...{ versions: unused, formOf: unused, scheduleOf: unused },
      modelsOf,
      statesOf: async (_, { paths }) =>
        (await items<InstanceGroup>(`POST ${DEFINITION}/instance-states`, { path, body: { paths } })).filter(
          ({ openLinks }) => openLinks.every((link) => bound.some(({ key }) => key === link.key)),
        ),
    };
    const models = readModels(files, { nowMs: product.nowMs, zone: 'UTC', random: () => 0.5 });
    // A version that is not the latest is checked as if it were, because deploying its files would otherwise be a rollback.
    const latest = { ...version, latestProcessDefinitionKey: version.processDefinitionKey };
    for (const { message, elementId = '' } of await checkRelease(models, { problems: [] }, [latest], server))
      fail('deploying', `${message}\nAt '${elementId}' of ${version.processDefinitionKey}`);
  }

  async function checkMigration({ processDefinitionKey }: RunningVersion): Promise<void> {
    const migrated = product.records.flatMap(({ valueType, intent, key }) =>
      valueType === 'PROCESS_INSTANCE_MIGRATION' && intent === 'MIGRATED' ? keyToText(key) : [],
    );
    // A called instance that was migrated may run another process than its call activity names, which the dry run rightly says.
    const callersOfMigrated = product.records.flatMap((record) =>
      record.valueType === 'PROCESS_INSTANCE' && record.intent === 'ELEMENT_MIGRATED'
        ? keyToText(record.value.parentProcessInstanceKey)
        : [],
    );
    const body: Json = { filter: { processDefinitionKey }, targetProcessDefinitionKey: processDefinitionKey };
    const dryRun = await read('POST /grevy/process-instances/migration-dry-run', { body });
    const isOfOwnVersion = ({ processInstanceKeys, property }: Item) => {
      const changed = property === 'CALLED_PROCESS' ? [...migrated, ...callersOfMigrated] : migrated;
      return (
        Array.isArray(processInstanceKeys) &&
        !processInstanceKeys.some((key: Json) => changed.includes(textIn(key)))
      );
    };
    for (const list of ['tokenConflicts', 'missingVariables', 'immediateEvents', 'keptProperties'])
      for (const finding of itemsIn(dryRun[list]))
        if (list !== 'keptProperties' || isOfOwnVersion(finding))
          fail('migrating to', `${list}\n${JSON.stringify(finding)}`);
  }

  return {
    async conclude() {
      const tenantIds = new Set(
        Array.from(product.stateOf(1).processDefinitions.entries(), ([, { value }]) => value.tenantId),
      );
      for (const tenantId of tenantIds) {
        for (const version of await items<RunningVersion>('GET /grevy/running-versions', {
          query: { tenantId },
        })) {
          await checkDeployment(version);
          await checkMigration(version);
        }
      }
    },
  };
}

function fail(action: string, detail: string): never {
  throw new Violation(
    `${action} an unchanged model has no finding, such as ${withoutValues(detail)}`,
    detail,
  );
}
