// A form gives the same parts wherever the network splits it.
import { expect, it } from 'vitest';
import { readForm, readWholeForm } from '../src/http/multipart.js';
import { FORM_SLICE_BYTES } from '../src/limits.js';
import { seededRandom } from '../src/seeded-random.js';

const CONTENTS = ['', '\r', '\r\n', '\r\n--boun\r\n--bounda\r', ' --boundary', '-', '\r\n\r\nplain'];

async function partsOf(pieces: readonly Buffer[]) {
  const parts: { name: string; fileName: string | undefined; content: string }[] = [];
  for await (const piece of readForm('multipart/form-data; boundary="boundary"', pieces)) {
    if (piece.kind === 'bytes') parts.at(-1).content += piece.bytes.toString();
    else parts.push({ name: piece.part.name, fileName: piece.part.fileName, content: '' });
  }
  return parts;
}

const form = (parts: readonly (readonly [string, string])[]) =>
  Buffer.from(
    `${parts.map(([parameters, content]) => `--boundary\r\nContent-Disposition: form-data; ${parameters}\r\n\r\n${content}\r\n`).join('')}--boundary--\r\n`,
  );

it('reads contents that resemble the boundary, in pieces of any size', { tags: 'long' }, async () => {
  const random = seededRandom(7);
  const bytes = form(CONTENTS.map((content, index) => [`name=part${index}`, content]));
  for (let run = 0; run < 300; run++) {
    const pieces: Buffer[] = [];
    for (let start = 0; start < bytes.length; start += pieces.at(-1).length) {
      pieces.push(bytes.subarray(start, start + 1 + Math.floor(random() * run)));
    }
    expect(await partsOf(pieces)).toEqual(
      CONTENTS.map((content, index) => ({ name: `part${index}`, content })),
    );
  }
});

it('reads a whole form, wherever a slice ends', { tags: 'long' }, async () => {
  for (let shift = 0; shift < 600; shift++) {
    const contents = ['x'.repeat(FORM_SLICE_BYTES - shift), ...CONTENTS];
    const bytes = form(contents.map((content) => ['name=a', content]));
    const parts = await readWholeForm(
      'multipart/form-data; boundary=boundary',
      bytes,
      contents.length,
      Error,
    );

    expect(parts.map(({ content }) => content.toString())).toEqual(contents);
  }
});

it.each(['', ' ', '\r\n', '\r\nepilogue'])(
  'reads a form whose closing boundary is followed by %j',
  async (end) => {
    const bytes = form([['name=a', 'x']]).subarray(0, -2);
    expect(await partsOf([bytes, Buffer.from(end)])).toEqual([{ name: 'a', content: 'x' }]);
  },
);

it.each([
  ['filename="a; name=b.txt"', 'a; name=b.txt'],
  ['filename="März \\"1\\" %22 100%.pdf"', 'März "1" " 100%.pdf'],
  ['filename="C:\\scans\\a.pdf"', 'C:\\scans\\a.pdf'],
  [`filename*=ISO-8859-1''M%E4rz`, 'März'],
  [`filename="M_rz"; filename*=UTF-8''M%C3%A4rz`, 'März'],
])('reads the file name of %s', async (parameter, fileName) => {
  expect(await partsOf([form([[`name="file"; ${parameter}`, 'x']])])).toEqual([
    { name: 'file', fileName, content: 'x' },
  ]);
});

it("reads a file name in Latin-1, as Camunda's Java client sends it", async () => {
  const bytes = Buffer.from(form([['name="file"; filename="März"', 'x']]).toString(), 'latin1');
  expect(await partsOf([bytes])).toEqual([{ name: 'file', fileName: 'März', content: 'x' }]);
});
