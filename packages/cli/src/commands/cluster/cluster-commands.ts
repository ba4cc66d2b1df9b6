/** Defines the command group `grevy cluster`. The code of each command is loaded only when it runs. */
import type { Command } from 'commander';
import { addManagementFlags } from '../../terminal/help-layout.js';
import { lazyAction } from '../../terminal/lazy-action.js';

const load = () => import('./cluster.js');

export function addClusterCommands(program: Command): void {
  const cluster = program
    .command('cluster')
    .summary('Add and remove brokers, replicas and partitions')
    .description('Show and change the brokers, replicas and partitions of a running server or cluster.');
  cluster
    .command('status')
    .description('Show which broker has which partitions, and the change in progress')
    .option('--wait', 'wait until the change in progress has ended')
    .action(lazyAction(async () => (await load()).showCluster));
  const scale = cluster
    .command('scale')
    .description(
      'Change the brokers, the partitions or the replication factor, and wait until it is done. Without any of them, restore missing replicas.',
    )
    .option('--brokers <count>', 'have the brokers from 0 to count - 1; new ones must be running')
    .option('--add <ids...>', 'add these running brokers')
    .option('--partitions <count>', 'number of partitions; it can never go down again')
    .action(lazyAction(async () => (await load()).scaleCluster));
  const remove = cluster
    .command('remove')
    .description('Move the replicas of brokers to the others, remove the brokers, and wait until it is done')
    .argument('<ids...>', 'the node ids of the brokers')
    .option('--force', 'the brokers are lost: drop their replicas without replacing them')
    .action(lazyAction(async () => (await load()).removeBrokers));
  cluster
    .command('cancel')
    .description('Cancel the change in progress; its completed steps stay')
    .argument('[id]', 'the change (default: the one in progress)')
    .action(lazyAction(async () => (await load()).cancelChange));
  for (const command of [scale, remove]) {
    command
      .option('--replication-factor <count>', 'number of replicas of each partition')
      .option('--dry-run', 'show the steps, and change nothing')
      .option('--no-wait', 'return as soon as the change has started');
  }
  for (const command of cluster.commands) addManagementFlags(command);
}
