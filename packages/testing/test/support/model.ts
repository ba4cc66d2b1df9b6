// A model in the text form of the golden transcripts, as a resource to deploy.
import { modelToXml } from '@grevy/test-support/models/model-language';
import type { TestResource } from '../../src/index.js';

export function model(text: string): TestResource {
  return { name: 'model.bpmn', content: modelToXml(text) };
}
