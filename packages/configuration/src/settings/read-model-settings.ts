/** The settings of the read model, which keeps the history for queries. */
import { DEFAULT_AUDIT_RETENTION_MS, DEFAULT_RETENTION_MS } from '@grevy/read-model/limits';
import { retention, toggle } from '../values/setting-types.js';
import { tree } from '../values/setting-tree.js';

export const READ_MODEL_SETTINGS = {
  'grevy.readModel.enabled': toggle({
    topic: 'history',
    default: true,
    alias: '--no-read-model',
    documentation:
      'Whether the read model is kept. Without it, single commands work, but searches, batch operations and the web pages do not.',
  }),
  'grevy.readModel.retention': retention({
    topic: 'history',
    default: DEFAULT_RETENTION_MS,
    documentation: 'How long a process instance stays in the history after it ends, or `unlimited`.',
  }),
  'grevy.readModel.retentionOfProcess': tree({
    topic: 'history',
    documentation:
      'Retention per process ID, such as `grevy.readModel.retentionOfProcess.order: 7d`. Set it in a file, because environment variables cannot spell every ID, and an ID in another spelling never shortens the retention.',
  }),
  'grevy.readModel.retentionWhileRunning': retention({
    topic: 'history',
    default: 'unlimited',
    documentation:
      'How long a running instance keeps its finished elements, called instances, former values and job failures, or `unlimited`. They stay at least for the retention of their process.',
  }),
  'grevy.readModel.retentionOfDeletedResources': retention({
    topic: 'history',
    default: 'unlimited',
    documentation:
      'How long a deleted version of a process, decision, form or script stays in the history, or `unlimited`.',
  }),
  'grevy.audit.retention': retention({
    topic: 'history',
    default: DEFAULT_AUDIT_RETENTION_MS,
    documentation:
      'How long entries of the audit log stay, or `unlimited`. They never expire sooner than the history. For a process instance, the time counts from its end or its deletion.',
  }),
};
