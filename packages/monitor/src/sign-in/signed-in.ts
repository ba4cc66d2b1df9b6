/** Tracks whether the user is signed in, and which kind of sign-in the server wants. Every response updates this state. */
import { SharedValue, useSharedValue } from '../parts/shared-value.js';

const demand = new SharedValue<'password' | 'issuer' | undefined>(undefined);
const lacksAdministrator = new SharedValue(false);
let hasResponse = false;

/**
 * How long after a password change a 401 is still ignored. Other gateways learn of the change within a second, and requests with
 * the old cookie may still be in flight.
 */
const REPLACEMENT_GRACE_MS = 2_000;
let replacedUntilMs = 0;

/**
 * Awaits a password change, and ignores 401 responses meanwhile. Until the new cookie arrives, requests are rejected although the
 * user stays signed in.
 */
export async function whileSessionIsReplaced(change: Promise<unknown>): Promise<void> {
  replacedUntilMs = Infinity;
  await change.finally(() => (replacedUntilMs = performance.now() + REPLACEMENT_GRACE_MS));
}

export function noteSignInOf({ status, headers }: Response): void {
  if (status === 401 && performance.now() < replacedUntilMs) return;
  hasResponse ||= status < 500;
  const challenge = headers.get('www-authenticate') ?? '';
  const wantsPassword = challenge.startsWith('Form');
  if (wantsPassword) lacksAdministrator.value = challenge.includes('administrator="none"');
  if (status === 401) demand.value = wantsPassword ? 'password' : 'issuer';
  // A server error says nothing about the session, so it must not hide the sign-in form while the user is typing.
  else if (status < 500) demand.value = undefined;
}

/** Resolves once a response has shown that the user is signed in, or that no sign-in is needed. */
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

export function useLacksAdministrator(): boolean {
  return useSharedValue(lacksAdministrator);
}
