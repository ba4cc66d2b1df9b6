/** Defines the subcommands of `grevy documents`. */
import type { Command } from 'commander';
import { TIME_HELP } from '../../import/time-option.js';
import { addServerFlags } from '../../terminal/help-layout.js';
import type { DocumentOptions } from './documents.js';
import { onRest } from '../monitoring-commands.js';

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
    async (ids: readonly string[], options: DocumentOptions, self: Command) => {
      const command = await import('./documents.js');
      await onRest(self, (rest) => command.listDocuments(ids, rest, options));
    },
  );
  const deletion = selecting('delete', 'Permanently delete the documents that "list" shows')
    .option('--dry-run', 'only show what would be done')
    .option('--yes', 'do not ask for confirmation')
    .action(async (ids: readonly string[], options: DocumentOptions, self: Command) => {
      const command = await import('./documents.js');
      await onRest(self, (rest) => command.deleteDocuments(ids, rest, options));
    });
  for (const command of [list, deletion]) addServerFlags(command);
}
