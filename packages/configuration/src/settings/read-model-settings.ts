/** What the server remembers of all that has happened, to answer questions. */
import { DEFAULT_RETENTION_MS } from '@grevy/read-model/limits';
import { durationOrUnlimited, toggle } from '../values/setting-types.js';
import { tree } from '../values/setting-tree.js';

export const READ_MODEL_SETTINGS = {
  'grevy.readModel.enabled': toggle({
    default: true,
    alias: '--no-read-model',
    documentation: 'Whether the read model is kept. Without it, commands work but searches do not.',
  }),
  'grevy.readModel.retention': durationOrUnlimited({
    default: DEFAULT_RETENTION_MS,
    documentation: 'How long a process instance stays in the history after it ends, or `unlimited`.',
  }),
  'grevy.readModel.retentionOfProcess': tree({
    documentation:
      'Retention per process ID, such as `grevy.readModel.retentionOfProcess.order: 7d`. Set it in a file, because environment variables cannot spell every ID.',
  }),
};
