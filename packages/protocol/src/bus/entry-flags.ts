/**
 * The flags in the packets of the bus between gateways and brokers. Each entry of a packet has flags that say what follows them,
 * and each kind of packet has its own set.
 */

/** The bit flags of a command in a packet, which can be combined. The last two need feature level 13. */
export const COMMAND = { FOR_EPOCH: 1, GATEWAY_IS_REJECTING: 2, TAGGED: 4, INQUIRY: 8 } as const;
export const ANSWER = { ACCEPTED: 0, REJECTED: 1, FAILED: 2, FAILED_FOR_GOOD: 3 } as const;
export const JOB_STREAM = { CLOSED: 0, OPENED: 1 } as const;
export const PUSH_ANSWER = { NOT_TAKEN: 0, TAKEN: 1 } as const;

/** The value that is sent instead of an accepted command's position if the partition reports no position. */
export const NO_POSITION = -1;
