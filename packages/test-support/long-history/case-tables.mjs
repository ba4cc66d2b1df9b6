// Describes the rows that belong to a case, and what each of their columns means for a copy.

const ofRow = (table, column) => `(SELECT instance FROM main.${table} WHERE key = t.${column})`;
const OWN = 't.instance';

/** SQL for the process instance of the row `t` in each table. */
export const INSTANCE_OF = {
  processInstances: 't.key',
  instanceStarters: OWN,
  instanceTerminations: OWN,
  instanceNotes: OWN,
  elementInstances: OWN,
  terminatingElements: OWN,
  takenFlows: OWN,
  variables: OWN,
  variableDocuments: OWN,
  largeValues: ofRow('variables', 'key'),
  formerValues: ofRow('variables', 'variable'),
  largeFormerValues: ofRow('variables', 'variable'),
  listItems: ofRow('variables', 'variable'),
  documentReferences: 't.holder',
  jobs: OWN,
  jobFailures: ofRow('jobs', 'job'),
  jobTimeouts: ofRow('jobs', 'job'),
  uncaughtErrors: ofRow('jobs', 'job'),
  incidents: OWN,
  incidentResolutions: ofRow('incidents', 'incident'),
  userTasks: OWN,
  decisionInstances: OWN,
  messageSubscriptions: OWN,
  correlations: OWN,
  messages: `(SELECT instance FROM main.correlations
    WHERE messageName = t.messageName AND correlationKey = t.correlationKey)`,
  commands: OWN,
  auditLog: OWN,
};

/** The columns that hold a key or a position. */
export const COUNTED_COLUMNS = new Set(
  `key instance scope parent parentElement root incident called variable job writer elementInstance subscription message evaluation
  userTask holder entityKey subject target since until position commandPosition`.split(/\s+/),
);

/** The columns that hold users' values. */
export const VALUE_COLUMNS = new Set(
  'value texts item correlationKey messageId businessId inputs document'.split(' '),
);

/** The counters to which every copy of a case adds the same numbers, with the tables that they count. */
export const REPEATED_COUNTERS = {
  instanceCounts: 'processInstances',
  elementCounts: 'elementInstances',
  durationCounts: 'elementInstances',
  flowCounts: 'takenFlows',
};
