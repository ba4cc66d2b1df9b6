/**
 * The names that a token issuer may use in the claim `iss`. A tenant of Microsoft Entra ID has two names, one for each token
 * version. Both are accepted, because the version depends on how the API is registered, and not on the configured endpoint.
 */
const TENANT_ID = String.raw`([\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12})`;
const ENTRA_VERSION_1 = new RegExp(String.raw`^https://sts\.windows\.net/${TENANT_ID}/$`);
const ENTRA_VERSION_2 = new RegExp(String.raw`/${TENANT_ID}/v2\.0$`);

/**
 * The accepted values of `iss`. A provider with several addresses may have a name for each. An empty list means the same as
 * undefined.
 */
export type IssuerNames = string | readonly string[] | undefined;

export function issuerNamesOf(names: IssuerNames): string[] {
  return [names ?? []].flat().flatMap(withEntraAlias);
}

function withEntraAlias(name: string): string[] {
  const ofVersion1 = ENTRA_VERSION_1.exec(name)?.[1];
  if (ofVersion1 !== undefined) return [name, `https://login.microsoftonline.com/${ofVersion1}/v2.0`];
  const ofVersion2 = ENTRA_VERSION_2.exec(name)?.[1];
  return ofVersion2 === undefined ? [name] : [name, `https://sts.windows.net/${ofVersion2}/`];
}

export function isEntraIssuer(name: string): boolean {
  return ENTRA_VERSION_1.test(name) || ENTRA_VERSION_2.test(name);
}
