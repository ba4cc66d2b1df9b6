/** The error for an import step that cannot continue. Its message says why, and what to do. */
export class ImportError extends Error {
  override readonly name = 'ImportError';
}
