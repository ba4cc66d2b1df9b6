import { describe, expect, it } from 'vitest';
import { canonicalJson, keyToText, membersOf, readForeignRecord } from '../src/index.js';
import { messagePackToJson } from '../src/message-pack-json.js';

const read = (valueType: string, intent: string, rest: string) =>
  readForeignRecord(
    membersOf(
      canonicalJson(
        `{"position": 7, "key": 11258999068426241, "recordType": "EVENT", "valueType": "${valueType}", "intent": "${intent}", ${rest}}`,
      ).text,
    ),
    5,
  );

describe('a record of another engine', () => {
  it('keeps keys above 2^53 and floats, drops unknown fields, and has defaults for null', () => {
    const { record } = read(
      'JOB',
      'COMPLETED',
      '"agent": null, "value": {"processInstanceKey": 11258999068426243, "variables": {"a": 1.0, "b": 9007199254740993}, "colour": 1, "result": null}',
    );
    expect([record.key, record.value.processInstanceKey].map(keyToText)).toEqual([
      '11258999068426241',
      '11258999068426243',
    ]);
    expect(record.value).toMatchObject({
      variables: '{"a":1.0,"b":9007199254740993}',
      result: { denied: false },
    });
    expect(record.value).not.toHaveProperty('colour');
  });

  it('reports what we have no name for', () => {
    expect(read('WEATHER', 'CHANGED', '"value": {}')).toEqual({
      record: undefined,
      unknownNames: ['WEATHER'],
    });
    expect(read('JOB', 'toString', '"value": {}').unknownNames).toEqual(['JOB toString']);
    expect(read('JOB', 'CREATED', '"value": {"jobKind": "ODD"}').unknownNames).toEqual(['JOB jobKind ODD']);
  });

  it('reads the candidates of 8.4, and the stored form', () => {
    const task = read(
      'USER_TASK',
      'CREATED',
      String.raw`"value": {"candidateGroups": "[\"a\"]", "candidateUsers": ""}`,
    );
    expect(task.record.value).toMatchObject({ candidateGroupsList: ['a'], candidateUsersList: [] });
    const job = read(
      'JOB',
      'COMPLETED',
      '"recordValue": {"variables": "gaFhAQ==", "result": {"isCancelRemainingInstances": true}}',
    );
    expect(job.record).toMatchObject({
      partitionId: 5,
      value: { variables: '{"a":1}', result: { cancelRemainingInstances: true } },
    });
  });

  it('is rejected if a tool has rounded a key', () => {
    expect(() => read('JOB', 'CREATED', '"value": {"processInstanceKey": 1.1258999068426244e+16}')).toThrow(
      /rounded/,
    );
  });
});

describe('MessagePack', () => {
  const json = (hex: string) => messagePackToJson(Buffer.from(hex, 'hex'));

  it.each([
    ['82a1629301c0c3a13180', '{"b":[1,null,true],"1":{}}'],
    ['cb3ff0000000000000', '1.0'],
    ['cfffffffffffffffff', '18446744073709551615'],
    ['92d1ff00ff', '[-256,-1]'],
    ['dc0001d902c3a4', '["ä"]'],
  ])('%s is %s', (hex, expected) => expect(json(hex)).toBe(expected));

  it.each(['92', '0101', '810101', 'd40000'])('%s is no JSON', (hex) =>
    expect(() => json(hex)).toThrow(RangeError),
  );
});
