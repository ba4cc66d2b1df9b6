/** The problems of the brokers themselves. They are read from memory, so a full disk does not hide them. */
import { readClusterStatus } from '@grevy/rest';
import type { ProblemCheck } from '../problem-check.js';

export const SERVER: ProblemCheck = {
  needsNoReadModel: true,
  async find({ bus, state, nowMs }) {
    const { problems } = await readClusterStatus(bus, state);
    return problems.map(({ reason, subject, message }) => ({
      key: `${reason} ${subject}`,
      tenantId: '',
      processDefinitionId: '',
      processDefinitionName: null,
      count: 1,
      sinceDate: new Date(nowMs).toISOString(),
      search: '',
      reason,
      errorMessage: message,
      mayBeTransient: reason === 'BROKER_DOWN' || reason === 'EXPORTING_PAUSED' || reason === 'OVERLOADED',
    }));
  },
};
