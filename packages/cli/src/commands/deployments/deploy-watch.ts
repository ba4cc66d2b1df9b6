/** `grevy deploy --watch FILE|FOLDER…`: deploys, and deploys again whenever a model changes, until Ctrl-C. */
import { findModelFiles, readModelFiles } from '@grevy/client';
import { DEPLOY_RETRY_MS, MODEL_POLL_MS } from '../../limits.js';
import { isGatewayError, reportOf } from '../../terminal/failure.js';
import { FilePoller, pauseUntilStopped } from '../../terminal/file-poller.js';
import type { FlagValues } from '../../terminal/flag-options.js';
import { printFailure } from '../../terminal/output.js';
import { deploy, type DeployOptions } from './deploy.js';

/**
 * Deploys the models, and again after each change. Failures after the start are printed, and do not end the command.
 * @throws if the paths name no models at the start
 */
export async function deployOnChange(
  paths: readonly string[],
  flags: FlagValues,
  options: DeployOptions,
): Promise<void> {
  await readModelFiles(...paths);
  const isRunningAfter = pauseUntilStopped();
  const notify = (text: string): void => {
    if (options.json !== true) process.stderr.write(`${text}\n`);
  };

  let deployed: string | undefined;
  const poller = new FilePoller(() => findModelFiles(...paths));
  await poller.poll();
  let isUnreachable = false;
  do {
    const current = (await poller.poll())?.fingerprint;
    if (current === undefined || current === deployed) continue;
    try {
      await deploy(paths, flags, options);
    } catch (error) {
      const isRetried = isGatewayError(error) && ['UNAVAILABLE', 'DEADLINE_EXCEEDED'].includes(error.code);
      if (isRetried && isUnreachable) continue;
      printFailure(options, reportOf(error));
      if (isRetried) {
        isUnreachable = true;
        notify('Retrying until the gateway responds. Ctrl-C stops.');
        continue;
      }
    }
    isUnreachable = false;
    deployed = current;
    notify('Watching for changes. Ctrl-C stops.');
  } while (await isRunningAfter(isUnreachable ? DEPLOY_RETRY_MS : MODEL_POLL_MS));
}
