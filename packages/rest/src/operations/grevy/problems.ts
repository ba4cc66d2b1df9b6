/** The one answer to the question what needs attention (ADR 301). */
import { problemList } from '@grevy/api';
import { operation } from '../../operation.js';
import { READS_INSTANCES } from '../../permissions.js';
import { ok } from '../../response.js';

export const PROBLEMS_OPERATION = operation({
  method: 'GET',
  path: '/grevy/problems',
  summary: 'The problems that need an operator, and the kinds of problems that could not be checked',
  writes: false,
  permission: READS_INSTANCES,
  isShared: true,
  response: ok(problemList),
  handle: async (_request, call) => call.services.listProblems(await call.readModel(), call.access),
});
