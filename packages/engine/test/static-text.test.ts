// Static text in a model is a string as it is written, also where it looks like a number (spec 10 §5.5).
import { describe, expect, it } from 'vitest';
import { EngineDriver } from '@grevy/test-support/engine/engine-driver';
import { modelToXml } from '@grevy/test-support/models/model-language';

const file = (resourceName, text) => ({ resourceName, resource: new TextEncoder().encode(text) });
const model = (text) => file('p.bpmn', modelToXml(text));

function run(elements, ...otherFiles) {
  const driver = new EngineDriver();
  driver.deploy([model(`process p\nstart: startEvent\n${elements}\nf: start -> it`), ...otherFiles]);
  driver.create('p');
  return driver;
}

const valuesOf = ({ records }, valueType, intent) =>
  records
    .filter((record) => record.valueType === valueType && record.intent === intent)
    .map(({ value }) => value);
const completed = (driver) =>
  valuesOf(driver, 'PROCESS_INSTANCE', 'ELEMENT_COMPLETED').map(({ elementId }) => elementId);

describe.each(['500', '007', '1.50', '-1', '1e3', 'true'])('the static text %s', (text) => {
  it.each(['error', 'escalation'])('is the code of an %s, and no equal number catches it', (kind) => {
    const driver = run(`
      it: subProcess {
        inner: startEvent
        throw: endEvent ${kind}=${text}
        g: inner -> throw
      }
      same: boundaryEvent attachedTo=it ${kind}=${text}
      equal: boundaryEvent attachedTo=it ${kind}=${Number(text).toFixed(3)}`);

    expect(completed(driver).slice(-2)).toEqual(['same', 'p']);
  });

  it('is the type of a job and of a listener, whose retries stay numbers', () => {
    const task = run(`it: serviceTask type=${text} retries=07 header.h=${text}`);
    const listener = run(`it: task listeners=start:${text}:5`);

    expect(valuesOf(task, 'JOB', 'CREATED')).toMatchObject([
      { type: text, retries: 7, customHeaders: `{"h":"${text}"}` },
    ]);
    expect(valuesOf(listener, 'JOB', 'CREATED')).toMatchObject([{ type: text, retries: 5 }]);
  });

  it('is the name of a message or a signal that starts a process', () => {
    const driver = run(
      `it: intermediateThrowEvent signal=${text}`,
      file('q.bpmn', modelToXml(`process q\nm: startEvent onMessage=${text}\ns: startEvent signal=${text}`)),
    );

    expect(valuesOf(driver, 'MESSAGE_START_EVENT_SUBSCRIPTION', 'CREATED')).toMatchObject([
      { messageName: text },
    ]);
    expect(completed(driver)).toContain('q');
  });

  it('is the name and the key of a published message, whose time to live stays a number', () => {
    const driver = run(`it: sendTask message=${text} publishes=${text} messageId=${text} timeToLive=5000`);

    expect(valuesOf(driver, 'MESSAGE', 'PUBLISHED')).toMatchObject([
      { name: text, correlationKey: text, messageId: text, timeToLive: 5000 },
    ]);
  });

  it('names the people and the form of a user task, whose priority stays a number', () => {
    const driver = run(
      `it: userTask native=true assignee=${text} candidateGroups=${text} formId=${text} priority=70`,
      file('f.form', JSON.stringify({ id: text })),
    );

    expect(valuesOf(driver, 'USER_TASK', 'CREATING')).toMatchObject([
      { assignee: text, candidateGroupsList: [text], priority: 70 },
    ]);
  });

  it.each([`callActivity calls=${text}`, `businessRuleTask result=r decision=${text}`])(
    'is the id that is looked up by %s',
    (element) => {
      const [incident] = valuesOf(run(`it: ${element}`), 'INCIDENT', 'CREATED');

      expect(incident.errorType).toMatch(/^CALLED_/);
      expect(incident.errorMessage).toContain(`'${text}'`);
    },
  );
});

it('is a string in a definition that is read again from the state', () => {
  const driver = new EngineDriver();
  driver.deploy([model('process p\nstart: startEvent\nit: serviceTask type=500\nf: start -> it')]);
  driver.restart();
  driver.create('p');

  expect(valuesOf(driver, 'JOB', 'CREATED')).toMatchObject([{ type: '500' }]);
});
