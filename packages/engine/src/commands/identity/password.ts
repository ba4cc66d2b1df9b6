/** PASSWORD CHANGE: replaces the hash of a user's password, unless that has changed since the gateway checked it (ADR 73). */
import { NO_KEY, qualifiedId, VALUE_TYPES } from '@grevy/protocol';
import type { CommandHandler } from '../handler.js';
import { writeChange } from './change.js';

export const changePassword: CommandHandler<'PASSWORD'> = {
  process(processing, { value: { username, checkedHash, newHash } }) {
    const user = processing.state.identities.get(qualifiedId('USER', username));
    // The gateway has checked the old password against `checkedHash`. If an administrator has reset the password since then, the
    // command is rejected, so that somebody who knows only the old password cannot undo the reset.
    if (user?.type !== 'USER' || user.value.passwordHash !== checkedHash) {
      const reason = `Expected to change the password of the user '${username}', but it has been changed meanwhile`;
      return processing.rejectAndRespond('INVALID_STATE', reason);
    }
    writeChange(processing, 'UPDATE', { type: 'USER', value: { ...user.value, passwordHash: newHash } });
    const result = VALUE_TYPES.PASSWORD.value.create({ username });
    processing.event('PASSWORD', 'CHANGED', NO_KEY, result);
    processing.respond('PASSWORD', 'CHANGED', NO_KEY, result);
  },
};
