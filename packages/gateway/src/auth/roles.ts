/** The roles that a verified token can give its caller. They apply to gRPC and to the REST API under `/v2`. */
import { senderOf, textsInClaim } from './claims.js';

/** The roles in ascending order. Each role includes the rights of the roles before it. */
export const ROLES = ['viewer', 'operator', 'admin'] as const;
export type Role = (typeof ROLES)[number];

export interface RoleSettings {
  /** The claim that lists the caller's roles. A dotted path selects a nested claim. */
  readonly claim: string;
  /** For each role, the values in the claim that grant it. */
  readonly names: Readonly<Record<Role, readonly string[]>>;
}

/**
 * The highest role that a token gives; undefined if it gives none.
 * @param settings undefined if every token may do everything
 */
export function roleOf(claims: object, settings: RoleSettings | undefined): Role | undefined {
  if (settings === undefined) return 'admin';
  const { claim, names } = settings;
  const given = new Set(textsInClaim(claims, claim));
  return ROLES.findLast((role) => names[role].some((name) => given.has(name)));
}

/** Returns the message with which to refuse a caller whose role is below `needed`, or undefined if the role is sufficient. */
export function refusalOfRole(
  claims: object,
  settings: RoleSettings | undefined,
  needed: Role,
): string | undefined {
  const role = roleOf(claims, settings);
  if (role !== undefined) {
    return ROLES.indexOf(role) >= ROLES.indexOf(needed)
      ? undefined
      : `This needs the role ${needed}, but the caller is ${role}.`;
  }
  const known = ROLES.flatMap((each) => settings?.names[each] ?? []).join(', ');
  return `${senderOf(claims)?.name ?? 'The caller'} has no role here: the claim '${settings?.claim ?? ''}' names none of ${known}.`;
}
