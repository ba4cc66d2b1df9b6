/**
 * The data that all instances share: identity data, cluster variables and global listeners. It is imported with ordinary commands
 * (spec 37 §5).
 */
import type { IdentityEntity, ValueOf } from '@grevy/protocol';
import { type Bundle, readWhole } from '../../bundle/bundle.js';
import type { TransportRequest } from '../transport.js';

export interface SharedData {
  readonly identity: readonly IdentityEntity[];
  readonly clusterVariables: readonly ValueOf<'CLUSTER_VARIABLE'>[];
  readonly globalListeners: readonly ValueOf<'GLOBAL_LISTENER'>[];
}

/** The kinds that `--accept` can name in order to continue without the entries that the server rejects. */
export type SharedKind = 'identity' | 'cluster-variable' | 'global-listener' | 'document';

/** A request that creates something that the bundle has and the server lacks. */
export interface Addition {
  readonly kind: SharedKind;
  /** A description of the entity for messages, such as `user 'demo'`. */
  readonly subject: string;
  readonly request: TransportRequest;
}

/** An entity of the bundle that differs on the server, or that the server rejects. */
export interface Conflict {
  readonly kind: SharedKind;
  readonly subject: string;
  readonly reason: string;
}

/** A piece of information for the user that does not stop the import. */
export interface Note {
  readonly kind: string;
  readonly text: string;
  readonly subjects: readonly string[];
}

export interface SharedDataPlan {
  /** The additions, grouped in stages. An addition may depend on the additions of earlier stages. */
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
