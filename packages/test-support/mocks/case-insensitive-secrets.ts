// Secrets as Windows stores them: a lookup ignores case, and a listing has the stored names.
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished, vi } from 'vitest';

/** The tenant `acme` has the secrets `file` and `variable`, whose values are their names. */
export function caseInsensitiveSecrets() {
  const directory = fs.mkdtempSync(join(tmpdir(), 'grevy-secrets-'));
  fs.mkdirSync(join(directory, 'acme'));
  fs.writeFileSync(join(directory, 'acme', 'file'), 'file');
  const stored = (path) =>
    String(path).startsWith(directory) ? directory + path.slice(directory.length).toLowerCase() : path;
  const ignoreCase = (module: object, ...names: readonly string[]) =>
    names.map((name) => {
      const original = module[name];
      return vi.spyOn(module, name).mockImplementation((path, ...rest) => original(stored(path), ...rest));
    });
  const spies = [
    ...ignoreCase(fs, 'readdirSync', 'readFileSync'),
    ...ignoreCase(fs.promises, 'readdir', 'realpath', 'stat'),
  ];
  syncBuiltinESMExports();
  const { env } = process;
  process.env = new Proxy(
    { ...env, SECRET_acme__variable: 'variable' },
    {
      get: (variables, name) =>
        /^secret_acme__variable$/i.test(String(name)) ? 'variable' : variables[name],
    },
  );
  onTestFinished(() => {
    process.env = env;
    for (const spy of spies) spy.mockRestore();
    syncBuiltinESMExports();
    fs.rmSync(directory, { recursive: true });
  });
  return directory;
}
