// Whenever a model is saved, generates grevy-types.d.ts anew and shows the mistakes that `grevy check` finds.
import { exec } from 'node:child_process';
import { readdirSync, statSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';

/** Polls, because editors that replace a file and the mounts of containers defeat file events. */
export async function watchModels() {
  for (let handled; ; await setTimeout(500, undefined, { ref: false })) {
    const current = fingerprint();
    if (current === handled) continue;
    handled = current;
    if (!(await grevy('types models'))) continue;
    const { findings = [] } = (await grevy('check models')) ?? {};
    for (const { file, line = 1, severity, suspected, message } of findings)
      if (severity !== 'note' || suspected) console.warn(`${file}:${line}: ${message}`);
  }
}

function fingerprint() {
  try {
    return readdirSync('models', { recursive: true })
      .map((name) => `${name} ${statSync(`models/${name}`, { throwIfNoEntry: false })?.ctimeMs}`)
      .join();
  } catch (error) {
    return error.message;
  }
}

/** Resolves to the result of the command, or prints its error. */
async function grevy(command) {
  const output = await new Promise((resolve) =>
    exec(`grevy ${command} --json`, (_, stdout, stderr) => resolve(stdout || stderr)),
  );
  try {
    const result = JSON.parse(output);
    if (result.error === undefined) return result;
    console.error(result.error.message);
  } catch {
    process.stderr.write(output);
  }
}
