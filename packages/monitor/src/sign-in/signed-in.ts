/** Whether the server knows who asks, and how it wants people to sign in. Every request finds out. */
import { SharedValue, useSharedValue } from '../parts/shared-value.js';

const demand = new SharedValue<'password' | 'issuer' | undefined>(undefined);
let hasResponse = false;

/** Another gateway learns of a new password within a second, and responses to the old cookie may still be on their way. */
const REPLACEMENT_GRACE_MS = 2_000;
let replacedUntilMs = 0;

/** Between a change of the password and the arrival of the new cookie, requests are refused although the person stays signed in. */
export async function whileSessionIsReplaced(change: Promise<unknown>): Promise<void> {
  replacedUntilMs = Infinity;
  await change.finally(() => (replacedUntilMs = performance.now() + REPLACEMENT_GRACE_MS));
}

export function noteSignInOf({ status, headers }: Response): void {
  if (status === 401 && performance.now() < replacedUntilMs) return;
  hasResponse ||= status < 500;
  const wantsPassword = headers.get('www-authenticate')?.startsWith('Form') === true;
  if (status === 401) demand.value = wantsPassword ? 'password' : 'issuer';
  // An outage says nothing about the session, and must not take the form away from somebody who is typing.
  else if (status < 500) demand.value = undefined;
}

/** Resolves once a response has shown that the person is signed in, or need not be. */
export function whenSignedIn(): Promise<void> {
  return new Promise((resolve) => {
    const check = () => {
      if (!hasResponse || demand.value !== undefined) return;
      stop();
      resolve();
    };
    const stop = demand.onChange(check);
    check();
  });
}

export function useSignedOut(): boolean {
  return useSharedValue(demand) !== undefined;
}

export function useWantsPassword(): boolean {
  return useSharedValue(demand) === 'password';
}
