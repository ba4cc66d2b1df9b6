/** Whether the server knows who asks. Every request finds out. */
import { SharedValue, useSharedValue } from '../parts/shared-value.js';

const isSignedOut = new SharedValue(false);

export function setSignedOut(is: boolean): void {
  isSignedOut.value = is;
}

export function useSignedOut(): boolean {
  return useSharedValue(isSignedOut);
}
