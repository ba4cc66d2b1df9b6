/** Element instances, the variables in their scope, and the elements in ad-hoc sub-processes. */
import { adHocActivationRequest, setVariableRequest } from '@grevy/api';
import { givenKey } from '@grevy/gateway';
import { activateAdHocElements } from '@grevy/gateway/commands/activate-ad-hoc-elements';
import { setVariables } from '@grevy/gateway/commands/set-variables';
import { jsonBody } from '../http/request-body.js';
import { get, search } from '../search.js';
import { incidentsWithin } from './incidents.js';
import { commandOperation } from '../command-operation.js';

export const ELEMENT_INSTANCE_OPERATIONS = [
  search('element-instances', 'Search element instances'),
  get('/element-instances/{elementInstanceKey}', 'An element instance', 'element-instances'),
  incidentsWithin('/element-instances/{elementInstanceKey}/incidents/search', 'element-instances'),
  commandOperation({
    method: 'PUT',
    path: '/element-instances/{elementInstanceKey}/variables',
    summary: 'Set variables in the scope of an element or process instance, or up from there',
    command: setVariables,
    body: jsonBody(setVariableRequest),
    request: ({ path, body }) => ({
      elementInstanceKey: givenKey(path.elementInstanceKey),
      variables: body.variables,
      local: body.local,
      operationReference: body.operationReference,
    }),
  }),
  commandOperation({
    method: 'POST',
    path: '/element-instances/ad-hoc-activities/{adHocSubProcessInstanceKey}/activation',
    summary: 'Activate elements in an ad-hoc sub-process',
    command: activateAdHocElements,
    body: jsonBody(adHocActivationRequest),
    request: ({ path, body }) => ({
      adHocSubProcessInstanceKey: givenKey(path.adHocSubProcessInstanceKey),
      ...body,
    }),
  }),
];
