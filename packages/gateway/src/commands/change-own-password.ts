/** Changes the password of the caller, who has to know the current one and needs no permission (spec 32 §2, ADR 73). */
import type { User } from '@grevy/identity';
import type { PasswordSignIn } from '../auth/basic-authentication.js';
import type { Peer } from '../caller.js';
import type { UnaryCommand } from '../command.js';
import { invalidArgument, permissionDenied } from '../errors.js';
import { GrpcError, StatusCode } from '../grpc/status.js';
import { sendIdentityCommand } from '../identity/identity-commands.js';
import { violationsOfPassword } from '../identity/identity-values.js';
import { MIN_CHOSEN_PASSWORD_LENGTH } from '../limits.js';
import type { GatewaySettings } from '../settings.js';
import { newCommand } from '../routing/record-command.js';

export interface ChangeOwnPassword {
  readonly currentPassword: string;
  readonly newPassword: string;
  /**
   * Checks the current password as a sign-in does, with the same rate limit on guesses. Undefined unless callers have passwords.
   */
  readonly signIn: PasswordSignIn | undefined;
  readonly peer: Peer;
}

export interface ChangedPassword {
  readonly before: User;
  readonly after: User;
}

export function minChosenPasswordLength({ identityData }: GatewaySettings): number {
  return identityData?.minPasswordLength ?? MIN_CHOSEN_PASSWORD_LENGTH;
}

export const changeOwnPassword: UnaryCommand<ChangeOwnPassword, ChangedPassword> = {
  permission: 'none',
  execute: async ({ currentPassword, newPassword, signIn, peer }, caller, services) => {
    const { sender } = caller.access;
    if (signIn === undefined || sender?.kind !== 'user')
      throw permissionDenied('Only a user who has signed in with a password can change it here.');
    const violations = [...violationsOfPassword(newPassword, minChosenPasswordLength(services.settings))];
    if (violations.length > 0) throw invalidArgument(`${violations.join('. ')}.`);
    const username = sender.name;
    let before: User;
    try {
      before = await signIn.check({ username, password: currentPassword }, peer);
    } catch (error) {
      // Do not report UNAUTHENTICATED: the caller is still signed in, and must not be asked to sign in again.
      const isWrong = error instanceof GrpcError && error.code === StatusCode.UNAUTHENTICATED;
      throw isWrong ? permissionDenied('The current password is wrong.') : error;
    }
    const newHash = await services.passwords.hash(newPassword);
    const command = newCommand('PASSWORD', 'CHANGE', { username, checkedHash: before.passwordHash, newHash });
    await sendIdentityCommand<'PASSWORD'>(command, caller, services);
    return { before, after: { ...before, passwordHash: newHash } };
  },
};
