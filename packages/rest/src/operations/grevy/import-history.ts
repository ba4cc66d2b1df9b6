/** The import of history (spec 37 §8). */
import { HISTORY_IMPORT_PATH, historyRetention, importedHistory } from '@grevy/api';
import { importHistory } from '@grevy/gateway/commands/import-history';
import { jsonBody } from '../../http/request-body.js';
import { IMPORT_BODY_FACTOR } from '../../limits.js';
import { operation } from '../../operation.js';
import { NO_CONTENT, ok } from '../../response.js';

const ADMINISTRATORS = {
  path: HISTORY_IMPORT_PATH,
  permission: importHistory.permission,
};

export const HISTORY_IMPORT_OPERATIONS = [
  operation({
    ...ADMINISTRATORS,
    method: 'GET',
    summary: 'How long imported history is kept after its end',
    response: ok(historyRetention),
    async handle(_request, call) {
      await call.readModel();
      const { retention } = call.services.server;
      if (retention === undefined) return { retention: null };
      const processes = Object.entries(retention.ofProcess).map(([processDefinitionId, afterEndMs]) => ({
        processDefinitionId,
        afterEndMs,
      }));
      return { retention: { afterEndMs: retention.afterEndMs, processes } };
    },
  }),
  operation({
    ...ADMINISTRATORS,
    method: 'POST',
    summary: 'Add ended instances of another installation, and the past of imported ones, to the history',
    writes: true,
    body: jsonBody(importedHistory, IMPORT_BODY_FACTOR),
    response: NO_CONTENT,
    async handle({ body }, call) {
      await call.send(importHistory, body.entries);
    },
  }),
];
