/** Builds a form file in the format in which Camunda Modeler saves it. */

export function formFile(id: string, components: readonly object[]): string {
  const platform = { executionPlatform: 'Camunda Cloud', executionPlatformVersion: '8.9.0' };
  return `${JSON.stringify({ id, type: 'default', schemaVersion: 19, ...platform, components }, null, 2)}\n`;
}
