/** The entries of the navigation, and what a person needs in order to use each. */
import {
  HOME,
  toCluster,
  toConnectors,
  toDecisions,
  toInstances,
  toJobTypes,
  toMessages,
  toOperations,
} from '../address.js';
import { BASE_PATH } from '../base-path.js';
import { NEEDS } from '../sign-in/needs.js';
import type { Needs } from '../sign-in/permissions.js';

export interface Screen {
  readonly name: string;
  readonly to: string;
  readonly needs: Needs;
}

/** The monitor's screens, keyed by the first segment of their URL path. */
export const SCREENS = {
  home: { name: 'Home', to: HOME, needs: NEEDS.readInstances(undefined) },
  processes: { name: 'Instances', to: toInstances(), needs: NEEDS.readInstances(undefined) },
  jobs: { name: 'Jobs', to: toJobTypes(), needs: NEEDS.readInstances(undefined) },
  messages: { name: 'Messages', to: toMessages(), needs: NEEDS.openMessages() },
  decisions: { name: 'Decisions', to: toDecisions(), needs: NEEDS.openDecisions() },
  operations: { name: 'Operations', to: toOperations(), needs: NEEDS.openOperations() },
  connectors: { name: 'Connectors', to: toConnectors(), needs: NEEDS.readDefinition(undefined) },
  cluster: { name: 'Cluster', to: toCluster(), needs: NEEDS.readCluster() },
} satisfies Readonly<Record<string, Screen>>;

export const OTHER_PAGES: readonly Screen[] = [
  { name: 'Tasks', to: `${BASE_PATH}/tasklist`, needs: NEEDS.openTasklist() },
  { name: 'Admin', to: `${BASE_PATH}/admin`, needs: NEEDS.openAdmin() },
];

/**
 * Returns the navigation entry to highlight for a path segment. The performance page counts as Instances, and an unknown segment
 * as Home.
 */
export function screenOf(segment: string): Screen {
  if (segment === 'performance') return SCREENS.processes;
  return Object.entries(SCREENS).find(([id]) => id === segment)?.[1] ?? SCREENS.home;
}
