/** Defines the subcommands of `grevy documents`. */
import type { Command } from 'commander';
import { TIME_HELP } from '../../import/time-option.js';
import { restAction } from '../../rest/rest-action.js';
import { addServerFlags } from '../../terminal/help-layout.js';

export function addDocumentCommands(program: Command): void {
  const documents = program.command('documents').description('List and delete documents');
  const selecting = (name: string, description: string) =>
    documents
      .command(name, { isDefault: name === 'list' })
      .description(description)
      .argument('[id...]', 'only the documents with these IDs')
      .option('--uploader <name>', 'only those of this user or client')
      .option('--older-than <time>', `only those uploaded before a time, ${TIME_HELP}`)
      .option('--unreferenced', 'only those that no case, message, cluster variable or model refers to')
      .option('--json', 'print JSON');
  const list = selecting('list', 'Show documents, the oldest first').action(
    restAction(async () => (await import('./documents.js')).listDocuments),
  );
  const deletion = selecting('delete', 'Permanently delete the documents that "list" shows')
    .option('--dry-run', 'only show what would be done')
    .option('--yes', 'do not ask for confirmation')
    .action(restAction(async () => (await import('./documents.js')).deleteDocuments));
  for (const command of [list, deletion]) addServerFlags(command);
}
