/** Defines the command group `grevy exporter`, by which an operator agrees that an exporter does not get some records. */
import type { Command } from 'commander';
import type { ManagementOptions } from '../../management/management-client.js';

const ACTIONS = {
  remove: {
    description:
      'Confirm the removal of an exporter that is no longer in the settings, and delete its position',
    outcome: 'is removed. The log no longer keeps records for it.',
  },
  'accept-gap': {
    description: 'Let an exporter continue without the records that the log no longer has',
    outcome: 'continues with the oldest record of the log.',
  },
} as const;

export function addExporterCommands(program: Command): void {
  const group = program
    .command('exporter')
    .summary('Remove an exporter, or accept a gap in its records')
    .description('Decide about an exporter that "grevy problems" lists, on all brokers.');
  for (const [action, { description, outcome }] of Object.entries(ACTIONS)) {
    group
      .command(action)
      .description(description)
      .argument('<id>', 'ID of the exporter')
      .option('--management-address <address>', 'management port of a broker or gateway', '127.0.0.1:9600')
      .action(async (id: string, options: ManagementOptions) => {
        const { managementRequest } = await import('../../management/management-client.js');
        await managementRequest(
          options,
          'POST',
          `/actuator/exporting/${action}?exporter=${encodeURIComponent(id)}`,
        );
        const { printResult } = await import('../../terminal/output.js');
        printResult({}, `The exporter '${id}' ${outcome}`, undefined);
      });
  }
}
