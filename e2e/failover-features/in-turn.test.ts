// No work is in flight at this kill, and the features are checked one after the other.
import { history } from './history.js';
import { identity } from './identity.js';
import { jobLeases } from './job-leases.js';
import { lastBroker } from './last-broker.js';
import { describeFailover } from './shared-failover.js';
import { suspension } from './suspension.js';

// The history comes first, because it reads during the election, and before any command reaches the new leader.
// The suspension comes late, so that its timers become due after the kill. The last feature stops the cluster.
describeFailover({ features: [history, identity, jobLeases, suspension, lastBroker] });
