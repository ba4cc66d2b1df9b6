/** What all instances share: identity data, cluster variables and global listeners. They move through the usual commands (spec 37 §5). */
import type { IdentityEntity, ValueOf } from '@grevy/protocol';
import { type Bundle, readWhole } from '../../bundle/bundle.js';
import type { TransportRequest } from '../transport.js';

export interface SharedData {
  readonly identity: readonly IdentityEntity[];
  readonly clusterVariables: readonly ValueOf<'CLUSTER_VARIABLE'>[];
  readonly globalListeners: readonly ValueOf<'GLOBAL_LISTENER'>[];
}

/** What `--accept` names in order to go on without the entries that the server does not take. */
export type SharedKind = 'identity' | 'cluster-variable' | 'global-listener' | 'document';

/** Creates something that the bundle has and the server lacks. */
export interface Addition {
  readonly kind: SharedKind;
  /** Such as `user 'demo'`. */
  readonly subject: string;
  readonly request: TransportRequest;
}

/** Something that the bundle has, and the server has differently or does not take. */
export interface Conflict {
  readonly kind: SharedKind;
  readonly subject: string;
  readonly reason: string;
}

/** Something that the user has to know. It stops nothing. */
export interface Note {
  readonly kind: string;
  readonly text: string;
  readonly subjects: readonly string[];
}

export interface SharedDataPlan {
  /** An addition may depend on those of earlier stages. */
  readonly stages: readonly (readonly Addition[])[];
  readonly conflicts: readonly Conflict[];
  readonly notes: readonly Note[];
}

export async function sharedDataOf(bundle: Bundle): Promise<SharedData> {
  return {
    identity: await readWhole(bundle, 'identity'),
    clusterVariables: await readWhole(bundle, 'clusterVariables'),
    globalListeners: await readWhole(bundle, 'globalListeners'),
  };
}

export function noteIfAny(kind: string, text: string, subjects: readonly string[]): readonly Note[] {
  return subjects.length === 0 ? [] : [{ kind, text, subjects }];
}
