// Generated clients require every kind of metadata in each item of a deployment.
import { VALUE_TYPES } from '@grevy/protocol';
import { expect, test } from 'vitest';
import { deploymentResult } from '../src/deployment-result.js';

test('an item has null for the other kinds, and only the warnings of its own file', () => {
  const formMetadata = ['a', 'b'].map((formId) => ({ formId, resourceName: `${formId}.form`, formKey: 2 }));
  const deployment = { ...VALUE_TYPES.DEPLOYMENT.value.create({ resources: [] }), formMetadata };
  const warnings = [{ resourceName: 'b.form', message: 'Empty' }];
  const others = {
    processDefinition: null,
    decisionDefinition: null,
    decisionRequirements: null,
    resource: null,
  };

  expect(deploymentResult({ key: 1, deployment, warnings }).deployments).toEqual([
    { ...others, form: expect.objectContaining({ formId: 'a' }) },
    { ...others, form: expect.objectContaining({ formId: 'b' }), warnings },
  ]);
});
