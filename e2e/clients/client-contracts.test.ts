// What each generated client can send and requires, compared with what the server describes. A new version of a client needs
// only its pin: whatever it adds then fails here by name.
import { beforeAll, describe, expect, it } from 'vitest';
import { ContractComparison, contractOf } from '@grevy/test-support/clients/client-contract';
import { pythonRest10Driver, pythonRestDriver } from '@grevy/test-support/clients/toolchains';
import { openApi } from '../../packages/rest/src/open-api.js';
import { notImplemented } from '../../packages/rest/src/operations/not-implemented.js';
import { OPERATIONS } from '../../packages/rest/src/operations/operations.js';

const CLIENTS = [
  ['9', await pythonRestDriver()],
  ['10', await pythonRest10Driver()],
] as const;

/** The names of enumerations that a request is rejected for. */
const REJECTED_NAMES = [
  // No authorization can have it.
  /\.ownerType=UNSPECIFIED$/,
  // Their operations respond with 501 (spec 36 §9).
  /\.resourceType=(BACKUP|EXPORTER)$/,
  /\.permissionTypes=(PAUSE|RESTORE)$/,
];

for (const [version, driver] of CLIENTS) {
  describe.skipIf(driver === undefined)(`version ${version} of the Python client`, () => {
    let contract, comparison;
    beforeAll(async () => {
      contract = await contractOf(driver);
      comparison = new ContractComparison(contract, openApi(OPERATIONS, '', ''));
    });

    it('has no operation that is neither served nor answered with 501', () => {
      const operations = Object.values(contract.operations);
      const pathOf = ({ route }) => route.replace(/^\w+ (\/cluster)?(\/v2)?/, '$1/v2');
      const unknown = operations.filter(
        (each) => !comparison.isServed(each) && notImplemented(pathOf(each)) === undefined,
      );
      expect(operations.length).toBeGreaterThan(180);
      expect(unknown.map(({ route }) => route)).toEqual([]);
    });

    it('gets every property that it requires', () => {
      expect(comparison.missingInResponses()).toEqual([]);
    });

    it('can send nothing that the server does not know', () => {
      const unknown = comparison.unknownInRequests();
      expect(unknown).toContain('create_authorization .ownerType=UNSPECIFIED');
      expect(unknown.filter((each) => !REJECTED_NAMES.some((name) => name.test(each)))).toEqual([]);
    });

    it('would be noticed if it required one more property', () => {
      const { properties } = contract.models.TopologyResponse;
      const next = { properties: { ...properties, region: { types: ['str'], isRequired: true } } };
      const newer = { ...contract, models: { ...contract.models, TopologyResponse: next } };
      expect(new ContractComparison(newer, openApi(OPERATIONS, '', '')).missingInResponses()).toEqual([
        'get_topology .region',
      ]);
    });
  });
}
