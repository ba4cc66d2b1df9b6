/** Provides a caller for background work, which keeps the request's access rights after the response has been sent. */
import type { Caller } from '@grevy/gateway';
import type { Access } from '@grevy/protocol';

export function backgroundCaller(access: Access): Caller {
  return { access, gone: false };
}
