/** The name under which a file is deployed. The engine tells the kind of a resource by its extension in lower case. */
export function resourceNameOf(fileName: string): string {
  return fileName.replace(/\.(bpmn|dmn|form|rpa|xml)$/i, (extension) => extension.toLowerCase());
}

/** Whether a file is neither a model, a form nor an RPA script. An `.xml` file is a model if it has the namespace of BPMN. */
export function isGenericFile(path: string, content: Uint8Array): boolean {
  if (/\.xml$/i.test(path)) return !new TextDecoder().decode(content).includes('omg.org/spec/BPMN');
  return !/\.(bpmn|dmn|form|rpa)$/i.test(path);
}

/** A generic file loses its folders, because tasks link it by its name, wherever the project is checked out. */
export function resourceNameOfFile(path: string, content: Uint8Array): string {
  return isGenericFile(path, content) ? path.replace(/^.*[/\\]/s, '') : resourceNameOf(path);
}
