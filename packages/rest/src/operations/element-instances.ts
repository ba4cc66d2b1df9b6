/** Element instances, the variables in their scope, and the elements in ad-hoc sub-processes. */
import { adHocActivationRequest, setVariableRequest } from '@grevy/api';
import { givenKey } from '@grevy/gateway';
import { activateAdHocElements } from '@grevy/gateway/commands/activate-ad-hoc-elements';
import { setVariables } from '@grevy/gateway/commands/set-variables';
import { NO_CONTENT } from '../response.js';
import { jsonBody } from '../http/request-body.js';
import { operation } from '../operation.js';
import { get, search } from '../search.js';
import { incidentsWithin } from './incidents.js';

export const ELEMENT_INSTANCE_OPERATIONS = [
  search({
    path: '/element-instances/search',
    summary: 'Search element instances',
    kind: 'element-instances',
  }),
  get('/element-instances/{elementInstanceKey}', 'An element instance', 'element-instances'),
  incidentsWithin('/element-instances/{elementInstanceKey}/incidents/search', 'element-instances'),
  operation({
    method: 'PUT',
    path: '/element-instances/{elementInstanceKey}/variables',
    summary: 'Set variables in the scope of an element or process instance, or up from there',
    writes: true,
    permission: setVariables.permission,
    body: jsonBody(setVariableRequest),
    response: NO_CONTENT,
    handle: async ({ path, body }, call) => {
      await call.send(setVariables, {
        elementInstanceKey: givenKey(path.elementInstanceKey),
        variables: body.variables,
        local: body.local,
        operationReference: body.operationReference,
      });
    },
  }),
  operation({
    method: 'POST',
    path: '/element-instances/ad-hoc-activities/{adHocSubProcessInstanceKey}/activation',
    summary: 'Activate elements in an ad-hoc sub-process',
    writes: true,
    permission: activateAdHocElements.permission,
    body: jsonBody(adHocActivationRequest),
    response: NO_CONTENT,
    handle: async ({ path, body }, call) => {
      await call.send(activateAdHocElements, {
        adHocSubProcessInstanceKey: givenKey(path.adHocSubProcessInstanceKey),
        ...body,
      });
    },
  }),
];
