// A batch operation is in flight at this kill, and a worker asks for jobs during the election.
import { batchOperations } from './batch-operations.js';
import { describeFailover } from './shared-failover.js';
import { waitingJobs } from './waiting-jobs.js';

// The batch operations come last, because they restart a broker, which should have only just returned at the kill.
describeFailover({ features: [waitingJobs, batchOperations], isConcurrent: true });
