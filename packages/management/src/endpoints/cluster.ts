/** `/actuator/cluster`: the configuration of the cluster, and the requests that change it (spec 35 §2). */
import {
  isRefusal,
  refusal,
  type ChangeJson,
  type ChangeRequest,
  type ChangeResponse,
  type ClusterResponse,
  type Refusal,
} from '@grevy/scaling';
import { json, NOT_STARTED, type Endpoint, type ManagementResponse, problem } from '../endpoint.js';

export interface ManagedScaling {
  status(): Promise<ClusterResponse | Refusal>;
  /** The change in progress and the last ones that have ended. A purge is a change too. */
  changes(): Promise<{ readonly changes: readonly ChangeJson[] } | Refusal>;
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

/**
 * The endpoint IDs that the settings must enable to allow changes to the cluster. `local` is for requests from this machine, and
 * `remote` is for requests from other machines.
 */
export const CLUSTER_CHANGES_IDS = { local: 'local-cluster-changes', remote: 'cluster-changes' } as const;

const CHANGES_DISABLED = refusal(
  'forbidden',
  'The management port has no authentication, so changes of the cluster have to be enabled for other machines, and wherever the API requires credentials. Start the broker or gateway that you call with MANAGEMENT_ENDPOINT_CLUSTER_ENABLED=true.',
);

export function clusterChanges(
  managed: () => ManagedScaling | undefined,
  isEnabled: (id: string) => boolean,
): Endpoint {
  return {
    id: 'cluster',
    path: '/actuator/cluster',
    methods: ['GET', 'POST', 'PATCH', 'DELETE'],
    async answer(request) {
      const { parseRequest } = await import('@grevy/scaling/changes');
      const parsed = parseRequest(request);
      if (isRefusal(parsed)) return refused(parsed);
      const onlyReads = request.method === 'GET' || (parsed.kind === 'change' && parsed.isDryRun);
      const caller = request.isLocal ? 'local' : 'remote';
      if (!onlyReads && !isEnabled(CLUSTER_CHANGES_IDS[caller])) return refused(CHANGES_DISABLED);
      const scaling = managed();
      if (scaling === undefined) return NOT_STARTED;
      switch (parsed.kind) {
        case 'status':
          return responseOf(await scaling.status(), 200);
        case 'list-changes':
          return responseOf(await scaling.changes(), 200);
        case 'get-change':
          return responseOf(await findChange(scaling, parsed.changeId), 200);
        case 'change':
          return responseOf(await scaling.change(parsed.request, parsed.isDryRun), 202);
        case 'cancel':
          return responseOf(await scaling.cancel(parsed.changeId), 200);
      }
    },
  };
}

async function findChange(scaling: ManagedScaling, changeId: number): Promise<ChangeJson | Refusal> {
  const known = await scaling.changes();
  if (isRefusal(known)) return known;
  return (
    known.changes.find(({ id }) => id === changeId) ??
    refusal(
      'not-found',
      `The change ${changeId} is not known. GET /actuator/cluster/changes lists the known ones.`,
    )
  );
}

export function refused({ reason, message }: Refusal): ManagementResponse {
  return problem(STATUS_OF_REFUSAL[reason], message);
}

function responseOf(outcome: object, status: number): ManagementResponse {
  return isRefusal(outcome) ? refused(outcome) : json(outcome, status);
}
