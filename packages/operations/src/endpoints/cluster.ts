/** `/actuator/cluster`: the configuration of the cluster, and the requests that change it (spec 35 §2). */
import {
  isRefusal,
  type ChangeRequest,
  type ChangeResponse,
  type ClusterResponse,
  type Refusal,
} from '@grevy/scaling';
import { json, NOT_STARTED, type Endpoint, type ManagementResponse } from '../endpoint.js';

export interface ManagedScaling {
  status(): Promise<ClusterResponse | Refusal>;
  change(request: ChangeRequest, isDryRun: boolean): Promise<ChangeResponse | Refusal>;
  cancel(changeId: number): Promise<ClusterResponse | Refusal>;
}

const STATUS_OF_REFUSAL: Readonly<Record<Refusal['reason'], number>> = {
  invalid: 400,
  forbidden: 403,
  'not-found': 404,
  conflict: 409,
  unavailable: 503,
  'timed-out': 504,
};

export function clusterChanges(managed: () => ManagedScaling | undefined): Endpoint {
  return {
    id: 'cluster',
    path: '/actuator/cluster',
    methods: ['GET', 'POST', 'PATCH', 'DELETE'],
    async answer(request) {
      const { parseRequest } = await import('@grevy/scaling/changes');
      const parsed = parseRequest(request);
      if (isRefusal(parsed)) return refused(parsed);
      const scaling = managed();
      if (scaling === undefined) return NOT_STARTED;
      switch (parsed.kind) {
        case 'status':
          return responseOf(await scaling.status(), 200);
        case 'change':
          return responseOf(await scaling.change(parsed.request, parsed.isDryRun), 202);
        case 'cancel':
          return responseOf(await scaling.cancel(parsed.changeId), 200);
      }
    },
  };
}

export function refused({ reason, message }: Refusal): ManagementResponse {
  return json({ message }, STATUS_OF_REFUSAL[reason]);
}

function responseOf(outcome: object, status: number): ManagementResponse {
  return isRefusal(outcome) ? refused(outcome) : json(outcome, status);
}
