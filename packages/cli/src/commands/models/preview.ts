/** `grevy preview [FILE|FOLDER…]`: shows forms, processes and decisions in the browser whenever they are saved (ADR 139). */
import { readPreviewPage } from '@grevy/server/preview-page';
import { isFolder, orDefaultFolder } from '../../check/default-folder.js';
import { MODEL_POLL_MS, MODEL_SETTLE_MS } from '../../limits.js';
import { PreviewFiles } from '../../preview/preview-files.js';
import { kindOf } from '../../preview/preview-paths.js';
import { PreviewServer } from '../../preview/preview-server.js';
import { CommandFailure, UsageFailure } from '../../terminal/failure.js';
import { pauseUntilStopped } from '../../terminal/file-poller.js';
import { printResult, type OutputOptions } from '../../terminal/output.js';
import { portArgument } from '../../terminal/port-argument.js';

interface PreviewOptions extends OutputOptions {
  readonly port?: string;
  readonly formOrigins?: string;
}

/** The default port is fixed, so that an open page can reconnect after a restart. */
const DEFAULT_PORT = 8070;

export async function preview(given: readonly string[], options: PreviewOptions): Promise<void> {
  const port = portArgument('--port', options.port);
  const formOrigins = (options.formOrigins?.split(',') ?? []).map(originOf);
  for (const path of given) await requireModelOrFolder(path);
  const paths = await orDefaultFolder(given);
  const files = new PreviewFiles(paths);
  const server = new PreviewServer(files, await readPreviewPage(formOrigins));
  const isRunningAfter = pauseUntilStopped();
  const address = await (port === undefined
    ? server.listen(DEFAULT_PORT).catch(() => server.listen(0))
    : server.listen(port));
  printResult(options, `Preview of ${paths.join(', ')}: ${address}\nSave a file to see it. Ctrl-C stops.`, {
    address,
    paths,
  });
  try {
    let outcome;
    do {
      outcome = await files.poll();
      if (outcome === 'changed') server.publish();
    } while (await isRunningAfter(outcome === 'being-written' ? MODEL_SETTLE_MS : MODEL_POLL_MS));
  } finally {
    server.close();
  }
}

async function requireModelOrFolder(path: string): Promise<void> {
  const found = await isFolder(path);
  if (found === undefined) throw new CommandFailure(`There is no file or folder ${path}`);
  if (!found && kindOf(path) === undefined)
    throw new UsageFailure(`${path} cannot be previewed: name a .form, .bpmn or .dmn file, or a folder`);
}

function originOf(text: string): string {
  if (/^https?:\/\/[\w.*:-]+\/?$/.test(text.trim())) return text.trim().replace(/\/$/, '');
  throw new UsageFailure(
    `--form-origins needs origins such as https://intranet.example.com, but got "${text}"`,
  );
}
