/** The name under which a file is deployed. */
import { decodeUtf8 } from './codec/text-encoding.js';

/** Converts a known file extension to lower case, because the engine recognizes only lower-case extensions. */
export function resourceNameOf(fileName: string): string {
  return fileName.replace(/\.(bpmn|dmn|form|rpa|xml)$/i, (extension) => extension.toLowerCase());
}

/** Whether a file is neither a model, a form nor an RPA script. An `.xml` file is a model if it has the namespace of BPMN. */
export function isGenericFile(path: string, content: Uint8Array): boolean {
  if (!/\.xml$/i.test(path)) return !/\.(bpmn|dmn|form|rpa)$/i.test(path);
  // Searching only the ASCII bytes finds the namespace in any encoding, including UTF-16.
  const ascii = decodeUtf8(content.filter((byte) => byte > 0 && byte < 0x80)) ?? '';
  return !ascii.includes('omg.org/spec/BPMN');
}

/**
 * Returns the resource name under which a file is deployed. For a file that is not a BPMN, DMN, form or RPA file, the directories
 * are removed. Tasks link such a file by its name, so the name must not depend on where the project is checked out.
 */
export function resourceNameOfFile(path: string, content: Uint8Array): string {
  return isGenericFile(path, content) ? path.replace(/^.*[/\\]/s, '') : resourceNameOf(path);
}
