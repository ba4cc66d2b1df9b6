/** The address of the gateway's own requests to the partition that stores identity data, people, sign-outs and rules. */
import { IDENTITY_PARTITION_ID } from '@grevy/identity';
import { DEFAULT_TENANT_ID, NO_KEY } from '@grevy/protocol';

export const IDENTITY_ENVELOPE = {
  partitionId: IDENTITY_PARTITION_ID,
  key: NO_KEY,
  authorizedTenants: [DEFAULT_TENANT_ID],
};
