// A loop whose output collection is long enough to be written item by item.
import { EngineDriver, type EngineDriverOptions } from './engine-driver.js';
import { modelToXml } from '../models/model-language.js';

const MODEL = `
process p
  start: startEvent
  work: serviceTask type=work loop.inputCollection="=items" loop.outputCollection=results loop.outputElement="=result"
  f1: start -> work
`;

export function startLongLoop(itemCount: number, options: EngineDriverOptions = {}): EngineDriver {
  const driver = new EngineDriver(options);
  driver.deploy([{ resourceName: 'p.bpmn', resource: new TextEncoder().encode(modelToXml(MODEL)) }]);
  driver.create('p', JSON.stringify({ items: Array(itemCount).fill(0) }));
  return driver;
}

/** Completes open jobs out of order. Each result is an object of about a hundred characters. */
export function completeItems(driver: EngineDriver, count: number): void {
  for (let done = 0; done < count; done += 1) {
    const keys = [...driver.state.jobs.entries()].map(([key]) => key).sort();
    const key = keys[((keys.length * 7) % 11) % keys.length];
    const result = { left: keys.length, text: 'ä,"]'.repeat(16) };
    driver.send('JOB', 'COMPLETE', key, { variables: JSON.stringify({ result }) });
  }
}
