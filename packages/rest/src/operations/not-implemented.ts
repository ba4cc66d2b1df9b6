/** The operations of Camunda 8.10 that Grevy does not have, and what it has instead (spec 36 §9). */
import { Problem } from '../problem.js';

const ROOT = /^(\/cluster)?\/v2(?=\/)/;

/** The advice for each missing operation, by the first segment of its path. */
const ALTERNATIVES: readonly (readonly [names: readonly string[], advice: string])[] = [
  [
    ['backups'],
    'Use `grevy backup`, or /actuator/backups on the management port. A backup includes the history.',
  ],
  [['restore', 'mode'], 'Grevy restores a backup while the broker is stopped: use `grevy restore`.'],
  [
    ['exporting'],
    'Use /actuator/exporting/pause and /actuator/exporting/resume on the management port. /actuator/partitions shows the state.',
  ],
  [['rebalance'], 'Use POST /actuator/rebalance on the management port.'],
  [['topology'], 'Use GET /v2/topology.'],
  [['status'], 'Use GET /v2/status. GET /v2/grevy/cluster describes each broker.'],
  [
    ['agent-definitions', 'agent-instances'],
    'An agent is an element of a process: use /v2/element-instances/search, and /v2/variables/search for its conversation.',
  ],
];

/** Returns the problem for a path that only Camunda implements, or undefined if Camunda does not have the path either. */
export function notImplemented(pathname: string): Problem | undefined {
  const [root] = ROOT.exec(pathname) ?? [];
  if (root === undefined) return undefined;
  const [, name = ''] = pathname.slice(root.length).split('/');
  const isServedBelowV2 = root === '/v2' && (name === 'status' || name === 'topology');
  const advice = isServedBelowV2 ? undefined : ALTERNATIVES.find(([names]) => names.includes(name))?.[1];
  return advice === undefined
    ? undefined
    : new Problem(501, 'UNIMPLEMENTED', `Grevy does not implement ${pathname}. ${advice}`);
}
