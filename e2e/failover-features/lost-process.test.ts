// The leader's process is killed, but its `nats-server` keeps running.
import { describeFailover } from './shared-failover.js';
import { waitingJobs } from './waiting-jobs.js';

describeFailover({ features: [waitingJobs], loses: 'its process' });
