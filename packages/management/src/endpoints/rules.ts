/** `/actuator/rules`: the rules of the installation as this node follows them (ADR 340). */
import { json, NOT_FOUND, type Endpoint, problem } from '../endpoint.js';

export interface ListedRule {
  readonly path: string;
  readonly value: string;
  /** Where the value comes from. */
  readonly origin: string;
}

export interface ManagedRules {
  /** Returns the rules, or undefined while they are not known. */
  list(): readonly ListedRule[] | undefined;
  /** Why the rules keep this node from being ready, or undefined if they do not. */
  readonly obstacle: string | undefined;
}

export function rules(managed: ManagedRules): Endpoint {
  return {
    id: 'rules',
    path: '/actuator/rules',
    methods: ['GET'],
    answer({ below }) {
      if (below.length > 0) return NOT_FOUND;
      const listed = managed.list();
      return listed === undefined ? problem(503, managed.obstacle ?? '') : json({ rules: listed });
    },
  };
}
