/** The templates from which the server makes indices (spec 04 §B7). */
import type { ValueType } from '@grevy/protocol';
import { listedFields, propertiesOf } from './index-fields.js';
import type { IndexNames } from './index-names.js';
import type { SearchConfiguration } from './search-configuration.js';
import { shardsOf, valueFields } from './value-mappings.js';

const RECORD_FIELDS = listedFields({
  // `operationReference` does not exist in Zeebe 8.3, but is mapped because newer clients can set it.
  long: 'position sourceRecordPosition key sequence operationReference',
  date: 'timestamp',
  integer: 'partitionId recordVersion',
  keyword: 'intent recordType rejectionType valueType brokerVersion',
  text: 'rejectionReason',
  disabled: 'authorizations',
});

/** Returns the component template that the indices of all value types share. */
export function componentTemplate(configuration: SearchConfiguration, policySettings: object): object {
  return {
    template: {
      settings: { ...settings(configuration, 1), ...policySettings },
      mappings: { dynamic: 'strict', properties: propertiesOf(RECORD_FIELDS) },
    },
    version: 1,
  };
}

export function indexTemplate(
  valueType: ValueType,
  configuration: SearchConfiguration,
  names: IndexNames,
  policySettings: object,
): object {
  const fields = valueFields(configuration.recordFormat, valueType);
  return {
    index_patterns: [`${names.template(valueType)}_*`],
    composed_of: [configuration.index.prefix],
    template: {
      aliases: { [names.alias(valueType)]: {} },
      settings: { ...settings(configuration, shardsOf(valueType)), ...policySettings },
      mappings: { properties: { value: { dynamic: 'strict', properties: propertiesOf(fields) } } },
    },
    priority: configuration.index.templatePriority,
    version: 1,
  };
}

function settings({ index }: SearchConfiguration, shards: number): object {
  return {
    number_of_shards: Number.isNaN(index.numberOfShards) ? shards : index.numberOfShards,
    number_of_replicas: Number.isNaN(index.numberOfReplicas) ? 0 : index.numberOfReplicas,
    'index.queries.cache.enabled': false,
  };
}
