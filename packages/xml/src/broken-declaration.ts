/** Describes errors in a document's XML declaration, in the wording of Xerces. */

/**
 * Translates an error in the XML declaration.
 * @param finding the error message of the saxes parser
 */
export function declarationProblem(finding: string, source: string): string {
  const declaration = /^<\?xml[^>]*/.exec(source)?.[0] ?? '';
  if (finding.startsWith('version number ')) return unsupportedVersion(valueOf('version', declaration));
  if (finding.startsWith('encoding value ')) return invalidEncodingName(valueOf('encoding', declaration));
  if (finding.startsWith('standalone value ')) {
    return `The standalone document declaration value must be "yes" or "no", not "${valueOf('standalone', declaration)}".`;
  }
  return /^<\?xml\s*(?:encoding|standalone|\?|$)/.test(declaration)
    ? 'The version is required in the XML declaration.'
    : 'A pseudo attribute name is expected.';
}

function valueOf(name: string, declaration: string): string {
  const pattern = new RegExp(`\\s${name}\\s*=\\s*(?:"([^"]*)"|'([^']*)')`);
  return pattern.exec(declaration)?.slice(1).join('') ?? '';
}

/**
 * Returns the message for an unsupported version in an otherwise well-formed declaration. Despite its wording, XML 1.1 is
 * accepted too.
 */
export function unsupportedVersion(version: string): string {
  return `XML version "${version}" is not supported, only XML 1.0 is supported.`;
}

export function invalidEncodingName(name: string): string {
  return `Invalid encoding name "${name}".`;
}
