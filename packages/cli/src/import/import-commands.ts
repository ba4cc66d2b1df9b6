/** The group `grevy import`, and `grevy export` (spec 37 §1). Each command has a file in this folder, which is loaded when it runs. */
import type { Command } from 'commander';

export function addImportCommands(program: Command): void {
  program
    .command('import')
    .summary('Import running instances from Camunda 8 or another Grevy')
    .description(
      'Import the running instances of Camunda 8 or of another Grevy, with the same keys. The steps are read, check, apply, verify and release.',
    );
}
