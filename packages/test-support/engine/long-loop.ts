// A loop whose output collection is long enough to be written item by item.
import { EngineDriver } from './engine-driver.js';
import { modelToXml } from '../models/model-language.js';

const MODEL = `
process p
  start: startEvent
  work: serviceTask type=work loop.inputCollection="=items" loop.outputCollection=results loop.outputElement="=result"
  f1: start -> work
`;

interface Completion {
  readonly key: number;
  readonly result: object;
}

export function startLongLoop(itemCount: number): EngineDriver {
  const driver = new EngineDriver();
  driver.deploy([{ resourceName: 'p.bpmn', resource: new TextEncoder().encode(modelToXml(MODEL)) }]);
  driver.create('p', JSON.stringify({ items: Array(itemCount).fill(0) }));
  return driver;
}

/** Completes open jobs out of order. Each result is an object of about a hundred characters. */
export function completeItems(driver: EngineDriver, count: number): readonly Completion[] {
  const completions: Completion[] = [];
  for (let done = 0; done < count; done += 1) {
    const keys = [...driver.state.jobs.entries()].map(([key]) => key).sort();
    const key = keys[((keys.length * 7) % 11) % keys.length];
    const result = { left: keys.length, text: 'ä,"]'.repeat(16) };
    driver.send('JOB', 'COMPLETE', key, { variables: JSON.stringify({ result }) });
    completions.push({ key, result });
  }
  return completions;
}

/** The output collection after each of the completions, which have to cover all items. */
export function listsAfter(completions: readonly Completion[]): readonly unknown[] {
  const keys = completions.map(({ key }) => key).sort();
  let list = keys.map(() => null);
  return completions.map(({ key, result }) => (list = list.with(keys.indexOf(key), result)));
}
