/** Work that goes on when the request that began it has been answered acts for its caller all the same. */
import type { Caller } from '@grevy/gateway';
import type { Access } from '@grevy/protocol';

export function backgroundCaller(access: Access): Caller {
  return { access, gone: false };
}
