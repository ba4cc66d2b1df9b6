import { describe, expect, it } from 'vitest';
import { parseRequest } from '../src/changes.js';

function parse(line, body) {
  const [method, target] = line.split(' ');
  const { pathname, searchParams } = new URL(target, 'http://localhost');
  return parseRequest({ method, below: pathname.split('/').filter(Boolean), query: searchParams, body });
}

describe('a request to /actuator/cluster', () => {
  it.each([
    [
      'PATCH /',
      { brokers: { count: 6, add: [] }, partitions: { count: 6 } },
      { brokers: { count: 6 }, partitionCount: 6 },
    ],
    [
      'PATCH /?force=true',
      { brokers: { remove: [2] }, partitions: null },
      { brokers: { remove: [2] }, isForced: true },
    ],
    ['POST /brokers?replicationFactor=2', ['0', 1], { brokers: { ids: [0, 1] }, replicationFactor: 2 }],
    ['PATCH /', { brokers: { add: [3], count: null } }, { brokers: { add: [3], remove: [] } }],
    ['POST /brokers/3', undefined, { brokers: { add: [3], remove: [] }, isForced: false }],
    ['DELETE /brokers/3?dryRun=false', undefined, { brokers: { add: [], remove: [3] } }],
  ])('%s asks for a change', (line, body, request) => {
    expect(parse(line, body)).toMatchObject({ kind: 'change', request, isDryRun: false });
  });

  it.each([
    ['GET /changes', { kind: 'list-changes' }],
    ['GET /changes/-1', { kind: 'get-change', changeId: -1 }],
    ['GET /changes/1700000000000', { kind: 'get-change', changeId: 1_700_000_000_000 }],
  ])('%s is a query', (line, request) => {
    expect(parse(line)).toEqual(request);
  });

  it.each(['dryRun', 'dryRun=TRUE', 'dry-run=true'])('is a dry run with %s', (query) => {
    expect(parse(`PATCH /?${query}`, {}).isDryRun).toBe(true);
  });

  it.each([
    ['PATCH /?dryrun=true', {}, "Unknown parameter 'dryrun'"],
    ['PATCH /?dryRun=yes', {}, 'Expected dryRun to be true or false, but got "yes"'],
    ['PATCH /?dryRun=true&dryRun=false', {}, "'dryRun' is given twice"],
    ['PATCH /', undefined, 'Expected the body to be a JSON object'],
    ['PATCH /', { partitions: { size: 3 } }, "Unknown field 'size' in partitions"],
    ['PATCH /', { partitions: { count: 1.5 } }, 'Expected partitions.count to be a whole number'],
    ['PATCH /', { brokers: { count: 4, add: [3] } }, 'but got both'],
    ['PATCH /', { brokers: { count: 4, add: [3], remove: [0] } }, 'but got both'],
    ['PATCH /', null, 'Expected the body to be a JSON object with brokers, partitions, but got null'],
    ['PATCH /', { brokers: [3] }, 'Expected brokers to be a JSON object'],
    ['PATCH /', { brokers: { add: 3 } }, 'Expected brokers.add to be a JSON array of broker ids, but got 3'],
    ['POST /brokers', [[1]], 'Expected each id in the body to be a whole number'],
    ['POST /brokers/3', { dryRun: true }, 'Expected the body to be empty'],
    ['GET /changes/1x', undefined, 'Expected the id in the path to be a whole number'],
    ['GET /changes/x1', undefined, 'Expected the id in the path to be a whole number'],
    ['POST /brokers', [0, -1], 'Expected each id in the body to be a whole number'],
    ['DELETE /changes/1?dryRun=true', undefined, "Unknown parameter 'dryRun'"],
    ['PATCH /routing-state', {}, 'There is no PATCH /actuator/cluster/routing-state'],
  ])('%s with %j is rejected by name', (line, body, message) => {
    expect(parse(line, body).message).toContain(message);
  });
});
