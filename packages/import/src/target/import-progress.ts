/** How far a command is, for whoever shows it. */

export type ImportStep =
  'checking' | 'shared-data' | 'documents' | 'resources' | 'instances' | 'messages' | 'verifying';

export type OnProgress = (step: ImportStep, done: number, total: number) => void;
