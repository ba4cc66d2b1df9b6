import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { propertyTest } from '@grevy/test-support/cases/quick-and-long';
import { HeaderDecoder } from '../src/hpack/header-decoder.js';
import { HeaderEncoder } from '../src/hpack/header-encoder.js';

/** As in the examples of RFC 7541, appendix C. */
const bytes = (hex: string): Buffer => Buffer.from(hex.replaceAll(' ', ''), 'hex');

const name = fc.stringMatching(/^[a-z][a-z0-9-]{0,20}$/);
const value = fc.stringMatching(/^[\x21-\x7e]{0,40}$/);

describe('compressed header fields', () => {
  propertyTest(
    'are read as they were written, however often fields and sizes change',
    { quick: 10, full: 100 },
    async (numRuns) => {
      const fields = fc.dictionary(name, value, { noNullPrototype: true, maxKeys: 12 });
      const step = fc.record({ fields, tableBytes: fc.option(fc.nat(6_000), { nil: undefined }) });
      await fc.assert(
        fc.property(fc.array(step, { maxLength: 40 }), (steps) => {
          const encoder = new HeaderEncoder();
          const decoder = new HeaderDecoder();
          for (const { fields: given, tableBytes } of steps) {
            if (tableBytes !== undefined) encoder.resize(tableBytes);
            expect({ ...decoder.decode(encoder.encode(given)).byName }).toEqual(given);
          }
        }),
        { numRuns },
      );
    },
  );

  it('take a few bytes when they were said before', () => {
    const encoder = new HeaderEncoder();
    const headers = { ':method': 'POST', ':path': '/gateway_protocol.Gateway/Topology', te: 'trailers' };
    encoder.encode(headers);
    expect(encoder.encode(headers)).toHaveLength(3);
  });

  it('go as they are when their values change all the time', () => {
    const encoder = new HeaderEncoder();
    const decoder = new HeaderDecoder();
    const steady = { 'user-agent': 'client' };
    decoder.decode(encoder.encode(steady));
    for (let i = 0; i < 1_000; i += 1) {
      const given = { traceparent: `00-${String(i).padStart(32, '0')}-01` };
      expect({ ...decoder.decode(encoder.encode(given)).byName }).toEqual(given);
    }
    expect(encoder.encode(steady)).toHaveLength(1);
  });
});

describe('the examples of RFC 7541', () => {
  it('C.4: requests in the Huffman code', () => {
    const decoder = new HeaderDecoder();
    const first = { ':method': 'GET', ':scheme': 'http', ':path': '/', ':authority': 'www.example.com' };
    expect({ ...decoder.decode(bytes('8286 8441 8cf1 e3c2 e5f2 3a6b a0ab 90f4 ff')).byName }).toEqual(first);
    expect({ ...decoder.decode(bytes('8286 84be 5886 a8eb 1064 9cbf')).byName }).toEqual({
      ...first,
      'cache-control': 'no-cache',
    });
    expect({
      ...decoder.decode(bytes('8287 85bf 4088 25a8 49e9 5ba9 7d7f 8925 a849 e95b b8e8 b4bf')).byName,
    }).toEqual({
      ':method': 'GET',
      ':scheme': 'https',
      ':path': '/index.html',
      ':authority': 'www.example.com',
      'custom-key': 'custom-value',
    });
  });
});

describe('header fields that are broken', () => {
  it.each([
    ['an index that does not exist', 'c6'],
    ['index 0', '80'],
    ['a text beyond the end', '400a 61'],
    ['a number without end', `7f${'80'.repeat(20)}01`],
    ['a table larger than agreed', '3fe2 1f'],
    ['a Huffman text with its end in it', '4001 6184 ffff ffff'],
    ['a Huffman text with a whole byte of padding', '4001 6182 1fff'],
  ])('%s', (_what, hex) => {
    expect(() => new HeaderDecoder().decode(bytes(hex))).toThrow(
      expect.objectContaining({ name: 'ConnectionError' }),
    );
  });

  propertyTest(
    'end with an error of the connection, whatever they are',
    { quick: 200, full: 2_000 },
    async (numRuns) => {
      await fc.assert(
        fc.property(fc.uint8Array({ maxLength: 200 }), (block) => {
          try {
            new HeaderDecoder().decode(Buffer.from(block));
          } catch (error) {
            expect(error).toMatchObject({ name: 'ConnectionError' });
          }
        }),
        { numRuns },
      );
    },
  );

  it('may not grow to more than their limit by naming one long field often', () => {
    const long = Buffer.concat([bytes('4001 617f 8116'), Buffer.alloc(127 + 0x16 * 128 + 1, 'x')]);
    const block = Buffer.concat([long, Buffer.alloc(40, 0xbe)]);
    expect(() => new HeaderDecoder().decode(block)).toThrow('larger than 65536 bytes');
  });
});
