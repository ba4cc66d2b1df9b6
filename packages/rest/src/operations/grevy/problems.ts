/** The operation that lists everything that needs an operator's attention (ADR 301). */
import { problemList } from '@grevy/api';
import { operation } from '../../operation.js';
import { INSTANCE_QUERY } from '../../permissions.js';
import { ok } from '../../response.js';

export const PROBLEMS_OPERATION = operation({
  ...INSTANCE_QUERY,
  path: '/grevy/problems',
  summary: 'The problems that need an operator, and the kinds of problems that could not be checked',
  response: ok(problemList),
  async handle(_request, call) {
    // A lagging read model must not fail this request, because the lag is itself a problem that the list has to show.
    const readModel = await call.readModel().catch((error: unknown) => {
      if (call.services.readModel === undefined) throw error;
      return call.services.readModel;
    });
    return call.services.listProblems(readModel, call.access);
  },
});
