/**
 * Lets users with the role `support` correct a connector's inputs, but not change the host to which the connector sends its
 * secrets (ADR 157). Only the engine can check this, because a connector cannot tell an edited input from one that the model has
 * mapped.
 */
import { CAMUNDA_VARIABLE } from '@grevy/feel';
import { type JsonText, type Key, replaceStrings } from '@grevy/protocol';
import { CREDENTIAL_INPUT } from '@grevy/protocol/stored-credentials';
import type { Processing } from '../kernel/processing.js';
import { Rejection } from '../kernel/rejection.js';

interface VariableWrite {
  readonly scope: { readonly key: Key };
  readonly name: string;
  readonly value: JsonText;
  /** Whether the sender supplied the value. It is false for an input that its mapping has recomputed. */
  readonly isGiven: boolean;
  readonly isRemoved?: boolean;
}

const PLACEHOLDERS = /\bsecrets\.[\w.-]+/g;
const ADDRESS_FIELD = /(url|uri|endpoint|host|servers)$/i;
/** Matches the part of a URL that decides its host, which may also be a secret reference. */
const ORIGIN = /^(?:https?:\/\/[^/\\?#]|\{\{[^}]*\}\}|camunda\.secrets\.)[^/\\?#]*/i;

/**
 * Returns a rejection if the sender has only the role `support`, and one of the writes could make a connector send a secret to
 * another destination.
 */
export function redirectionIn(
  { state, command }: Processing,
  writes: Iterable<VariableWrite>,
): Rejection | undefined {
  const unlimited = command.sender?.permissions?.unlimitedProcessIds;
  if (unlimited === undefined) return undefined;
  const hasSecrets = (scopeKey: Key): boolean =>
    state
      .localVariables(scopeKey)
      .some(({ name, value }) => name === CREDENTIAL_INPUT || value.search(PLACEHOLDERS) >= 0);
  for (const { scope, name, value, isGiven, isRemoved = false } of writes) {
    const { bpmnProcessId, bpmnElementType, elementId } = state.instanceOf(scope.key).value;
    const previous = state.localVariable(scope.key, name)?.value;
    if (unlimited.includes(bpmnProcessId) || (value === previous && !isRemoved)) continue;
    // A variable named `camunda` would shadow the cluster variables, and so the stored credentials, in input mappings.
    if (name === CAMUNDA_VARIABLE) return forbidden(`set or remove the variable '${name}'`);
    if (previous === undefined || bpmnElementType === 'PROCESS') continue;
    const before = targetsOf(name, previous);
    // Recomputing an input mapping may give a host to a URL field that had none, for example because it was null. A user with the
    // role `support` may cause this, because the host comes from the model and not from that user's request.
    const fields = new Set(before.map(([field]) => field));
    const after = isRemoved ? [] : targetsOf(name, value).filter(([field]) => isGiven || fields.has(field));
    if ((name === CREDENTIAL_INPUT || String(before) !== String(after)) && hasSecrets(scope.key))
      return forbidden(`change a host, a secret or the credential in the input '${name}' of '${elementId}'`);
  }
  return undefined;
}

/**
 * Lists the secret placeholders in an input variable, and the host in each of its address fields. Addresses in the input `body`
 * are ignored, because they are only payload.
 */
function targetsOf(name: string, value: JsonText): readonly (readonly [field: string, target: string])[] {
  const targets = (value.match(PLACEHOLDERS) ?? []).map((placeholder) => [placeholder, ''] as const);
  const hosts: (readonly [string, string])[] = [];
  replaceStrings(value, '', (text, path) => {
    const isAddress = name !== 'body' && ADDRESS_FIELD.test(path.at(-1) ?? name);
    if (isAddress) hosts.push([JSON.stringify(path), ORIGIN.exec(text)?.[0] ?? text]);
    return text;
  });
  return [...targets, ...hosts].sort();
}

function forbidden(action: string): Rejection {
  return new Rejection(
    'FORBIDDEN',
    `The role 'support' may not ${action}, because that could send a secret elsewhere. Ask an operator.`,
  );
}
