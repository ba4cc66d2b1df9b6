// The image passes on the licences of what it contains.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

const read = (path: string) => readFileSync(new URL(`../../../../${path}`, import.meta.url), 'utf8');

it.each([
  ['LICENSE', 'Apache License'],
  ['NOTICE', 'Grevy'],
  ['container/nats-server.LICENSE', 'Apache License'],
])('copies %s into the image', (file, text) => {
  const lastStage =
    read('Dockerfile')
      .split(/^FROM /m)
      .at(-1) ?? '';
  const copied = [...lastStage.matchAll(/^COPY (.+) \/usr\/share\/doc\/\S+$/gm)].flatMap(([, sources]) =>
    sources?.split(' '),
  );

  expect(copied).toContain(file);
  expect(read(file)).toContain(text);
});
