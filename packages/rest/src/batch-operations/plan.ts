/** What an operation on many entities is to do, as it is kept with the read model until it is done. */
import type { Sender } from '@grevy/protocol';
import type { Filter } from '@grevy/read-model';

export type BatchAction =
  | { readonly type: 'CANCEL_PROCESS_INSTANCE' | 'RESOLVE_INCIDENT'; readonly filter: Filter }
  | { readonly type: 'DELETE_PROCESS_INSTANCE'; readonly filter: Filter }
  /** Its filter is one of decision instances, all others are of process instances. */
  | { readonly type: 'DELETE_DECISION_INSTANCE'; readonly filter: Filter }
  | {
      readonly type: 'MODIFY_PROCESS_INSTANCE';
      readonly filter: Filter;
      readonly moves: readonly { readonly sourceElementId: string; readonly targetElementId: string }[];
    }
  | {
      readonly type: 'MIGRATE_PROCESS_INSTANCE';
      readonly filter: Filter;
      readonly migrationPlan: {
        readonly targetProcessDefinitionKey: string;
        readonly mappingInstructions: readonly {
          readonly sourceElementId: string;
          readonly targetElementId: string;
        }[];
      };
    };

export interface BatchPlan {
  readonly action: BatchAction;
  /** What starts later is not meant. ISO 8601. */
  readonly selectedAt: string;
  /** Those whose entities are selected; all if there are none. */
  readonly tenantIds?: readonly string[];
  /** Tenants of the one who began it, for the commands. */
  readonly callerTenants?: readonly string[];
  /** The one who began it. */
  readonly sender?: Sender;
}

/** The plan of its text. Only this program writes such texts. */
export function planOf(text: string): BatchPlan {
  return JSON.parse(text) as BatchPlan;
}
