/** The operation with which people change their own password (spec 32 §2, ADR 73). */
import { passwordChange } from '@grevy/api';
import { changeOwnPassword } from '@grevy/gateway/commands/change-own-password';
import { jsonBody } from '../../http/request-body.js';
import { operation } from '../../operation.js';
import { CookieResponse, NO_CONTENT } from '../../response.js';

export const PASSWORD_OPERATIONS = [
  operation({
    method: 'PUT',
    path: '/grevy/password',
    summary: 'Change the password of the caller, and end their other sessions',
    // Any role may call this, because it changes only the caller's own password.
    leastRole: 'viewer',
    permission: changeOwnPassword.permission,
    body: jsonBody(passwordChange),
    response: NO_CONTENT,
    handle: async ({ body }, call) => {
      const signIn = call.services.gateway.passwordSignIn;
      const changed = await call.send(changeOwnPassword, { ...body, signIn, peer: call.peer });
      return new CookieResponse(await call.sessionCookiesAfter(changed));
    },
  }),
];
