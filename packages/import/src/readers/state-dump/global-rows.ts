/** The rows that belong to no instance of their partition. They are read from all dumps before any instance. */
import { type IdentityEntity, type Key, keyToText, VALUE_TYPES } from '@grevy/protocol';
import type { Finding } from '../../bundle/bundle-item.js';
import { DeployedResources } from '../deployed-resources.js';
import { finding } from '../findings.js';
import type { MessageSide } from '../message-sides.js';
import type { DumpRow } from './dump-row.js';
import { DumpedIdentities } from './dumped-identities.js';

/** The global data collected from all dumps. */
export class DumpedInstallation {
  readonly resources = new DeployedResources();
  readonly identities = new DumpedIdentities();
  readonly messageSides: MessageSide[] = [];
  readonly findings: Finding[] = [];
  /** The number of partitions. Dumps contain this count and `routingPartitionCount` only from Camunda 8.7 on. */
  partitionCount = 0;
  routingPartitionCount: number | undefined;
}

export interface DumpedPartition {
  readonly path: string;
  /** The highest key that the partition has issued, or undefined if it has issued none. */
  highestKey: Key | undefined;
  lastPosition: number | undefined;
  /** The keys of this partition's definitions. Each partition has its own copy of a definition, and deletes it independently. */
  readonly definitionKeys: Set<Key>;
}

type Reader = (row: DumpRow, installation: DumpedInstallation, partition: DumpedPartition) => void;

const versionsOf =
  (resourceType: 'PROCESS' | 'FORM' | 'RESOURCE'): Reader =>
  (row, { resources }) => {
    const [tenantId = '', id = ''] = row.keyParts('text', 'text');
    // Despite its name, `nextValue` contains the highest version assigned so far.
    resources.noteVersion({
      resourceType,
      id,
      tenantId,
      version: row.find('nextValue').integer('nextValue'),
    });
  };

const identity =
  (read: (row: DumpRow) => IdentityEntity): Reader =>
  (row, { identities }) =>
    identities.add(read(row));

const container = (containerType: 'GROUP' | 'ROLE' | 'TENANT', idName: string): Reader =>
  identity((row) => {
    const fields = row.find(idName, 'name');
    const description = fields.has('description') ? fields.text('description') : '';
    return {
      type: 'CONTAINER',
      value: { containerType, id: fields.text(idName), name: fields.text('name'), description },
    };
  });

export const GLOBAL_ROWS: Readonly<Partial<Record<string, Reader>>> = {
  DEFAULT(row, _, partition) {
    // This column family also contains backup positions and migration results, which are skipped.
    if (row.json.includes('"lastProcessPosition"'))
      partition.lastPosition = row.find('lastProcessPosition').integer('lastProcessPosition');
  },
  KEY(row, _, partition) {
    partition.highestKey = row.find('nextValue').key('nextValue');
  },
  ROUTING(row, installation) {
    const routing = row.find('partitions', 'messageCorrelationStrategy', 'hashModPartitionCount');
    routing.oneOf('messageCorrelationStrategy', ['HASH_MOD']);
    if (row.keyParts('text')[0] !== 'CURRENT') return;
    installation.partitionCount = Math.max(installation.partitionCount, routing.items('partitions').length);
    installation.routingPartitionCount = routing.integer('hashModPartitionCount');
  },

  PROCESS_VERSION: versionsOf('PROCESS'),
  FORM_VERSION: versionsOf('FORM'),
  RESOURCE_VERSION: versionsOf('RESOURCE'),
  PROCESS_CACHE(row, { resources }, partition) {
    const fields = row.find('key', 'bpmnProcessId', 'version', 'resource');
    const processDefinitionKey = fields.key('key');
    resources.addProcess({ ...fields.as(VALUE_TYPES.PROCESS.value), processDefinitionKey });
    partition.definitionKeys.add(processDefinitionKey);
    if (fields.has('state') && fields.oneOf('state', ['ACTIVE', 'PENDING_DELETION']) !== 'ACTIVE')
      resources.data.deleting.add(processDefinitionKey);
  },
  DMN_DECISION_REQUIREMENTS(row, { resources }) {
    const fields = row.find(
      'decisionRequirementsKey',
      'decisionRequirementsId',
      'decisionRequirementsVersion',
      'resource',
    );
    resources.addDecisionRequirements(fields.as(VALUE_TYPES.DECISION_REQUIREMENTS.value));
  },
  DMN_DECISIONS(row, { resources }) {
    const value = row
      .find('decisionKey', 'decisionId', 'version', 'decisionRequirementsKey')
      .as(VALUE_TYPES.DECISION.value);
    resources.data.decisions.set(value.decisionKey, value);
  },
  FORMS(row, { resources }) {
    resources.addForm(row.find('formKey', 'formId', 'version', 'resource').as(VALUE_TYPES.FORM.value));
  },
  RESOURCES(row, { resources }) {
    const fields = row.find('resourceKey', 'resourceId', 'version');
    const value = fields.as(VALUE_TYPES.RESOURCE.value);
    // Zeebe stores a script resource as JSON text, and every other resource as bytes. A leading `{` therefore identifies a
    // script.
    const isText = fields.has('resource') && fields.text('resource').trimStart().startsWith('{');
    const resource = isText ? Buffer.from(fields.text('resource')) : value.resource;
    if (resource.length === 0) throw new TypeError('Expected the content of the resource');
    resources.addResource({ ...value, resource });
  },

  MESSAGE_SUBSCRIPTION_BY_KEY(row, { messageSides }) {
    const wrapper = row.find('key', 'correlating');
    const value = row
      .find('elementInstanceKey', 'messageName', 'correlationKey')
      .as(VALUE_TYPES.MESSAGE_SUBSCRIPTION.value);
    const { processInstanceKey, elementInstanceKey, messageName, correlationKey } = value;
    const isCorrelating = wrapper.isSet('correlating');
    messageSides.push({
      key: wrapper.key('key'),
      processInstanceKey,
      elementInstanceKey,
      messageName,
      correlationKey,
      isCorrelating,
    });
  },
  COMMAND_DISTRIBUTION_RECORD(row, { findings }) {
    if (row.find('valueType').text('valueType') === 'SIGNAL')
      findings.push(
        finding('not-at-rest', `The signal ${keyToText(row.entityKey)} has not reached all partitions.`),
      );
  },
  BATCH_OPERATION(row, { findings }) {
    findings.push(
      finding('running-batch-operation', `The batch operation ${keyToText(row.entityKey)} has not ended.`),
    );
  },

  USERS: identity((row) => ({ type: 'USER', value: row.find('username').as(VALUE_TYPES.USER.value) })),
  GROUPS: container('GROUP', 'groupId'),
  ROLES: container('ROLE', 'roleId'),
  TENANTS: container('TENANT', 'tenantId'),
  MAPPING_RULES: identity((row) => ({
    type: 'MAPPING_RULE',
    value: row.find('mappingRuleId', 'claimName', 'claimValue').as(VALUE_TYPES.MAPPING_RULE.value),
  })),
  AUTHORIZATIONS: identity((row) => ({
    type: 'AUTHORIZATION',
    value: row
      .find('authorizationKey', 'ownerId', 'ownerType', 'resourceType', 'permissionTypes')
      .as(VALUE_TYPES.AUTHORIZATION.value),
  })),
  ENTITIES_BY_RELATION(row, { identities }) {
    identities.addRelation(row.keyParts('byte', 'text', 'byte', 'text'));
  },
};
