/** Validates new and changed identity data, from both the API and the settings (spec 32 §3). */
import {
  type AuthorizationValue,
  type IdentityEntity,
  MAX_IDENTITY_ID_LENGTH,
  RESOURCE_PERMISSIONS,
  USER_TASK_PROPERTIES,
  VALUE_TYPES,
} from '@grevy/protocol';
import { errorMessageOf } from '@grevy/protocol/error-reason';
import { MAX_IDENTITY_TEXT_LENGTH } from '../limits.js';
import { RESOURCE_TYPES } from './default-roles.js';
import type { RequestedAuthorization } from './identity-settings.js';
import { DEFAULT_ID_PATTERN } from '@grevy/identity/default-identities';

export const CONTAINER_ID_NAMES = { GROUP: 'groupId', ROLE: 'roleId', TENANT: 'tenantId' } as const;

export function authorizationValueOf(request: RequestedAuthorization): AuthorizationValue {
  const { ownerType, ownerId, resourceType, resourceId = '', resourcePropertyName = '' } = request;
  const permissionTypes = [...new Set(request.permissionTypes)];
  const fields = { ownerType, ownerId, resourceType, resourceId, resourcePropertyName, permissionTypes };
  return VALUE_TYPES.AUTHORIZATION.value.create(fields);
}

/**
 * Compiles the pattern that new ids must match.
 * @throws SyntaxError if the pattern is not a valid regular expression
 */
export function compileIdPattern(pattern = DEFAULT_ID_PATTERN): RegExp {
  // Use Unicode mode only if the pattern has `\p{…}`, because that mode rejects the redundant escapes that Java allows, such as
  // `\@`.
  return new RegExp(`^(?:${pattern})$`, /\\p\{/i.test(pattern) ? 'u' : '');
}

/**
 * Yields the validation errors of a new entity's id. Existing ids are not checked, so they stay usable when the pattern changes.
 */
export function* violationsOfNewId(
  entity: IdentityEntity,
  pattern = DEFAULT_ID_PATTERN,
): Generator<string, void, void> {
  const [name, id] = ownIdOf(entity) ?? [];
  if (name === undefined || id === undefined) return;
  if (id.trim() === '' || id.length > MAX_IDENTITY_ID_LENGTH)
    yield* violationsOfRequiredText(name, id, MAX_IDENTITY_ID_LENGTH);
  // A URL path cannot contain `.` or `..` as a segment, so such an entity could never be deleted.
  else if (id === '.' || id === '..') yield `The provided ${name} must not be '${id}'`;
  else if (!compileIdPattern(pattern).test(id)) yield errorMessageOf('ILLEGAL_ID', name, pattern);
}

function ownIdOf({ type, value }: IdentityEntity): readonly [name: string, id: string] | undefined {
  if (type === 'USER') return ['username', value.username];
  if (type === 'MAPPING_RULE') return ['mappingRuleId', value.mappingRuleId];
  return type === 'CONTAINER' ? [CONTAINER_ID_NAMES[value.containerType], value.id] : undefined;
}

/**
 * Yields the validation errors of an entity's other fields. The id pattern does not apply to members and owners, whose ids may
 * come from an issuer (`auth0|42`).
 */
export function* violationsOfFields({ type, value }: IdentityEntity): Generator<string, void, void> {
  switch (type) {
    case 'USER':
      yield* limited('name', value.name);
      yield* limited('email', value.email);
      if (value.email !== '' && !/^[^\s@]+@[^\s@]+$/.test(value.email))
        yield 'The provided email is not valid';
      return;
    case 'CONTAINER':
      yield* violationsOfRequiredText('name', value.name);
      return yield* limited('description', value.description);
    case 'MAPPING_RULE':
      for (const name of ['name', 'claimName', 'claimValue'] as const)
        yield* violationsOfRequiredText(name, value[name]);
      return;
    case 'MEMBERSHIP':
      return yield* violationsOfRequiredText('id of the member', value.memberId, MAX_IDENTITY_ID_LENGTH);
    case 'AUTHORIZATION':
      return yield* violationsOfAuthorization(value);
  }
}

export function* violationsOfPassword(
  password: string,
  minLength: number | undefined,
): Generator<string, void, void> {
  const violations = [...violationsOfRequiredText('password', password)];
  yield* violations;
  if (violations.length === 0 && minLength !== undefined && Array.from(password).length < minLength)
    yield `The password must have at least ${minLength} characters`;
}

function* violationsOfAuthorization(authorization: AuthorizationValue): Generator<string, void, void> {
  const { ownerId, resourceId, resourcePropertyName: property, permissionTypes } = authorization;
  yield* violationsOfRequiredText('ownerId', ownerId, MAX_IDENTITY_ID_LENGTH);
  const resourceType = RESOURCE_TYPES.find((each) => each === authorization.resourceType);
  if (resourceType === undefined) return yield `The resourceType must be one of ${RESOURCE_TYPES.join(', ')}`;
  if (property === '') yield* violationsOfRequiredText('resourceId', resourceId);
  else if (resourceId !== '') yield 'Only one of [resourceId, resourcePropertyName] is allowed';
  else if (resourceType !== 'USER_TASK' || !USER_TASK_PROPERTIES.some((each) => each === property))
    yield `A resourcePropertyName needs the resourceType USER_TASK, and must be one of ${USER_TASK_PROPERTIES.join(', ')}`;
  if (permissionTypes.length === 0) yield 'No permissionTypes provided';
  const supported: readonly string[] = RESOURCE_PERMISSIONS[resourceType];
  const others = permissionTypes.filter((each) => !supported.includes(each));
  if (others.length > 0)
    yield `The resource type ${resourceType} has no permission ${others.join(', ')}. It has ${supported.join(', ')}`;
}

export function* violationsOfRequiredText(
  name: string,
  text: string,
  maxLength?: number,
): Generator<string, void, void> {
  if (text.trim() === '') yield `No ${name} provided`;
  yield* limited(name, text, maxLength);
}

function* limited(
  name: string,
  text: string,
  maxLength = MAX_IDENTITY_TEXT_LENGTH,
): Generator<string, void, void> {
  if (text.length > maxLength) yield `The provided ${name} exceeds the limit of ${maxLength} characters`;
}
