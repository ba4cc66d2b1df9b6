/** The name under which a file is deployed. */
import { decodeUtf8 } from './codec/text-encoding.js';

/** The engine tells the kind of a resource by its extension in lower case. */
export function resourceNameOf(fileName: string): string {
  return fileName.replace(/\.(bpmn|dmn|form|rpa|xml)$/i, (extension) => extension.toLowerCase());
}

/** Whether a file is neither a model, a form nor an RPA script. An `.xml` file is a model if it has the namespace of BPMN. */
export function isGenericFile(path: string, content: Uint8Array): boolean {
  if (!/\.xml$/i.test(path)) return !/\.(bpmn|dmn|form|rpa)$/i.test(path);
  // The ASCII characters alone show the namespace, whatever the encoding is.
  const ascii = decodeUtf8(content.filter((byte) => byte > 0 && byte < 0x80)) ?? '';
  return !ascii.includes('omg.org/spec/BPMN');
}

/** A generic file loses its folders, because tasks link it by its name, wherever the project is checked out. */
export function resourceNameOfFile(path: string, content: Uint8Array): string {
  return isGenericFile(path, content) ? path.replace(/^.*[/\\]/s, '') : resourceNameOf(path);
}
