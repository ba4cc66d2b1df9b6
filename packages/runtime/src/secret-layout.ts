/**
 * Where the value of a secret is, for the server and for the connectors alike (spec 34 §2.4, spec 36 §7). Each tenant has its own:
 *
 *   the default tenant   SECRET_NAME           <directory>/NAME
 *   the tenant `acme`    SECRET_acme__NAME     <directory>/acme/NAME
 *
 * Windows and macOS also find a name that is stored in another case, which would give the tenant `ACME` the secrets of `acme`.
 * A secret therefore counts only if the list of the variables, or of each directory on its path, has its exact name.
 */
import { DEFAULT_TENANT_ID } from '@grevy/protocol';
import { decodeText } from '@grevy/protocol/text';

const NO_SUCH_FILE: ReadonlySet<unknown> = new Set(['ENOENT', 'EISDIR', 'ENOTDIR', 'ENAMETOOLONG']);

export function secretVariableOf(name: string, tenantId: string): string {
  return tenantId === DEFAULT_TENANT_ID ? `SECRET_${name}` : `SECRET_${tenantId}__${name}`;
}

export function secretInEnvironment(
  environment: Readonly<Record<string, string | undefined>>,
  name: string,
  tenantId: string,
): string | undefined {
  const variable = secretVariableOf(name, tenantId);
  const value = maySpellOtherTenant(name) ? undefined : environment[variable];
  return value !== undefined && Object.keys(environment).includes(variable) ? value : undefined;
}

/**
 * Whether a failure to list a directory of secrets can be ignored. That is so for a denied permission on Linux, where a secret
 * store may allow reading files but not listing them. The listing only checks the letter case of a name, which Linux does anyway.
 */
export function mayStayUnlisted(error: unknown): boolean {
  return process.platform === 'linux' && error instanceof Error && 'code' in error && error.code === 'EACCES';
}

/**
 * Whether a secret's name starts with an underscore or contains two in a row. The environment variable for such a name could be
 * the same as that of another tenant's secret.
 */
export function maySpellOtherTenant(name: string): boolean {
  return /^_|__/.test(name);
}

/** Returns the path segments of a secret's file, or undefined if the name or the tenant could escape the directory. */
export function secretPathOf(name: string, tenantId: string): readonly string[] | undefined {
  const path = tenantId === DEFAULT_TENANT_ID ? [name] : [tenantId, name];
  return path.every((part) => /^\w[\w.-]*$/.test(part)) ? path : undefined;
}

/**
 * Decodes a secret's file and removes trailing line breaks, which editors and `echo` add.
 * @throws UndecodableText
 */
export function decodeSecret(file: Uint8Array): string {
  const text = decodeText(file);
  let end = text.length;
  while (text[end - 1] === '\n' || text[end - 1] === '\r') end -= 1;
  return text.slice(0, end);
}

export function isNoSuchFile(error: unknown): boolean {
  return error instanceof Error && 'code' in error && NO_SUCH_FILE.has(error.code);
}
