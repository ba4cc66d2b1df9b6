import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';

const script = fileURLToPath(new URL('../scripts/generate-gateway-messages.mjs', import.meta.url));

it.each(['client-messages', 'contract'])('the %s of the gateway are those of gateway.proto', (name) => {
  const [printed = name] = name.split('-');
  const generated = execFileSync(process.execPath, [script, '--print', printed], { encoding: 'utf8' });
  const file = readFileSync(new URL(`../src/gateway-messages/${name}.ts`, import.meta.url), 'utf8');
  expect(file, 'run "npm run generate" in packages/protocol').toBe(generated);
});
