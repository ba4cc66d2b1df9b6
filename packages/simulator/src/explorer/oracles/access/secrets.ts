/** Checks that the secret endpoints show a secret's name or value only to callers with the permission (spec 36 §7). */
import { DEFAULT_TENANT_ID } from '@grevy/protocol';
import { type Exchange, Violation } from '../../oracle.js';
import { fieldsOf, textOf } from './exchange.js';
import type { Rights } from './rights.js';

export function checkSecretAccess({ request, response }: Exchange, rights: Rights): void {
  if (!request.operation.startsWith('POST /secrets/') || !response.isSuccess) return;
  const { references = [], resolved = [] } = response.body as {
    readonly references?: readonly string[];
    readonly resolved?: readonly { readonly reference: string }[];
  };
  const shown = [
    ...references.map((each) => ['READ', each] as const),
    ...resolved.map(({ reference }) => ['REVEAL', reference] as const),
  ];
  const hasTenant = rights.hasTenant(textOf(fieldsOf(request)['tenantId']) || DEFAULT_TENANT_ID);
  for (const [permission, reference] of shown) {
    if (!hasTenant || !rights.has('SECRET', permission, reference))
      throw new Violation(
        `access: ${request.operation} shows a secret without the permission`,
        `${rights.username} has seen ${reference}`,
      );
  }
}
