/** `grevy layout [PATH…]`: completes the diagrams of BPMN files, and saves them. */
import { completeDiagram, type DiagramChanges } from '@grevy/bpmn/layout';
import { findModelFiles } from '@grevy/client';
import { messageOf } from '@grevy/protocol/message-of';
import { rename } from '@grevy/runtime/rename';
import { access, constants, open, readFile, realpath, rm, stat } from 'node:fs/promises';
import { distinctPaths } from '../../check/check-files.js';
import { orDefaultFolder } from '../../check/default-folder.js';
import { MAX_LISTED_LAYOUT_IDS } from '../../limits.js';
import { CommandFailure } from '../../terminal/failure.js';
import { printResult, type OutputOptions } from '../../terminal/output.js';
import { SilentFailure } from '../../zbctl/zbctl-command.js';

interface LayoutOptions extends OutputOptions {
  readonly check?: boolean;
}

type Outcome = { readonly file: string } & (
  | ({ readonly status: 'complete' | 'incomplete' | 'saved' } & DiagramChanges)
  | { readonly status: 'failed'; readonly message: string }
);

/**
 * Completes the diagrams of the BPMN files, and prints a report.
 * @throws SilentFailure if a file could not be completed, or if `--check` finds an incomplete diagram
 */
export async function layout(given: readonly string[], options: LayoutOptions): Promise<void> {
  const paths = await orDefaultFolder(given);
  const found = distinctPaths(await findModelFiles(...paths)).filter(
    (file) => /\.bpmn$/i.test(file) || (paths.includes(file) && !/\.(dmn|form|rpa)$/i.test(file)),
  );
  if (found.length === 0) throw new CommandFailure(`There is no BPMN file in ${paths.join(', ')}.`);
  const files = await Array.fromAsync(found, (file) => layOutFile(file, options));
  const ok = files.every(({ status }) => status === 'complete' || status === 'saved');
  printResult(options, files.map((each) => `${each.file}: ${formatOutcome(each)}`).join('\n'), { ok, files });
  if (!ok) throw new SilentFailure();
}

async function layOutFile(file: string, { check = false }: LayoutOptions): Promise<Outcome> {
  try {
    const original = await readFile(file);
    const result = completeDiagram(original);
    if (!result.ok) return { file, status: 'failed', message: result.message };
    if (result.bytes === undefined) return { file, status: 'complete', ...result.changes };
    if (!check) await replaceFile(await realpath(file), original, result.bytes);
    return { file, status: check ? 'incomplete' : 'saved', ...result.changes };
  } catch (error) {
    return { file, status: 'failed', message: messageOf(error) };
  }
}

/** Replaces the file atomically, so a crash or a full disk leaves the old content, and a watcher never reads half a file. */
async function replaceFile(path: string, original: Buffer, content: Uint8Array): Promise<void> {
  await access(path, constants.W_OK);
  const { mode, uid, gid } = await stat(path);
  const temporary = `${path}.${process.pid}.tmp`;
  const handle = await open(temporary, 'wx', mode);
  try {
    try {
      await handle.writeFile(content);
      await handle.chmod(mode);
      // Keep the file's owner, which matters in a container that mounts the project. Only root may do so, so a failure is
      // ignored.
      await handle.chown(uid, gid).catch(() => undefined);
      await handle.sync();
    } finally {
      await handle.close();
    }
    if (!original.equals(await readFile(path)))
      throw new Error('Another program has just saved the file. Try again.');
    await rename(temporary, path);
  } finally {
    await rm(temporary, { force: true });
  }
}

function formatOutcome(outcome: Outcome): string {
  if (outcome.status === 'failed') return `not changed. ${outcome.message}`;
  if (outcome.status === 'complete') return 'the diagram is complete';
  const changes = (['added', 'adjusted', 'removed'] as const).flatMap((change) => {
    const ids = outcome[change];
    if (ids.length === 0) return [];
    return `${change} ${ids.length > MAX_LISTED_LAYOUT_IDS ? `${ids.length} elements` : ids.join(', ')}`;
  });
  return `${outcome.status === 'saved' ? '' : 'incomplete; "grevy layout" would have '}${changes.join('; ')}`;
}
