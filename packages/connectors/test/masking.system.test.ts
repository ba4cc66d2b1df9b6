// Masking of random and very long secrets, whose patterns are slow to compile.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { ErrorMask } from '../src/secrets/secret-mask.js';

it('masks a secret in every encoding, wherever it stands', async () => {
  const encodings = [
    (text: string) => text,
    encodeURIComponent,
    (text: string) => new URLSearchParams({ text }).toString(),
    (text: string) => JSON.stringify(text),
    (text: string) => Buffer.from(text).toString('base64'),
    (text: string) => Buffer.from(text).toString('base64url'),
    (text: string) => encodeURIComponent(Buffer.from(text).toString('base64')),
  ];
  const secrets = fc
    .string({ unit: fc.constantFrom(...'aZ9 +/%"\\?~ä€😀'), minLength: 4 })
    .map((text) => `s${text}t`);
  await fc.assert(
    fc.property(secrets, fc.string({ maxLength: 3 }), (secret, before) => {
      const mask = new ErrorMask();
      mask.add(secret);
      for (const encode of encodings) expect(mask.text(encode(`${before}${secret}!`))).toContain('***');
    }),
    { numRuns: 20, seed: 1 },
  );
});

it('masks long secrets, keys and numbers, and a short secret only as a whole', () => {
  const long = Array.from({ length: 1000 }, (_, index) => index).join('-');
  const mask = new ErrorMask();
  for (const secret of [long, '123456', 'on']) mask.add(secret);

  expect(mask.value({ 123456: [123456, 'on', 'only', `<${long}>`] })).toEqual({
    '***': ['***', '***', 'only', expect.stringMatching(/^<\*+>$/)],
  });
});
