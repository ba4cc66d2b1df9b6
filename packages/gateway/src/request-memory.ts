/** The heap that decoded requests take while they are served, over gRPC and REST together (ADR 273). */
import { type Access, ownerOf } from '@grevy/protocol';
import { bytesOfHeap, FairBudget, type Reservation } from '@grevy/runtime/memory';
import { resourceExhausted } from './errors.js';
import type { GrpcError } from './grpc/status.js';
import { DECODED_REQUESTS_HEAP_SHARE, MAX_DECODED_REQUEST_BYTES } from './limits.js';

/** All gateways of a thread share its heap, and therefore this budget. */
const budget = new FairBudget(Math.min(MAX_DECODED_REQUEST_BYTES, bytesOfHeap(DECODED_REQUESTS_HEAP_SHARE)));

export function reserveRequestMemory(access: Access): Reservation {
  return budget.reserve(ownerOf(access));
}

export function requestMemoryExhausted(): GrpcError {
  return resourceExhausted(
    'The open requests of this caller take too much memory. Please try again later, or send fewer large requests at once.',
  );
}
