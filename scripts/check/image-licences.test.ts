// The image passes on the licences of what it contains.
import { readText } from '@grevy/test-support/repository/repository';
import { expect, it } from 'vitest';

it.each([
  ['LICENSE', 'Apache License'],
  ['NOTICE', 'Grevy'],
  ['container/nats-server.LICENSE', 'Apache License'],
])('copies %s into the image', (file, text) => {
  const lastStage =
    readText('Dockerfile')
      .split(/^FROM /m)
      .at(-1) ?? '';
  const copied = [...lastStage.matchAll(/^COPY (.+) \/usr\/share\/doc\/\S+$/gm)].flatMap(([, sources]) =>
    sources?.split(' '),
  );

  expect(copied).toContain(file);
  expect(readText(file)).toContain(text);
});
