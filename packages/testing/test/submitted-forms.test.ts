// A test fills in forms as a person would.
import { expect, it } from 'vitest';
import { computed, field } from '@grevy/test-support/models/form-rules';
import { TestEngine } from '../src/index.js';
import { model } from './support/model.js';

const form = (id, ...components) => ({ name: `${id}.form`, content: JSON.stringify({ id, components }) });

it.each(['<zeebe:userTask />', ''])('submits a start form and the form of a task %s', async (kind) => {
  await using engine = await TestEngine.start({
    now: '2026-06-15T23:00:00Z',
    timeZone: 'Asia/Tokyo',
    partitions: 3,
  });
  await engine.deploy(
    form('order', field('number', 'amount', { validate: { required: true } }), computed('day', '=today()')),
    form(
      'review',
      field('number', 'discount', { validate: { max: '=amount' } }),
      field('checkbox', 'ok'),
      computed('total', '=amount - discount'),
    ),
    {
      name: 'p.bpmn',
      content: `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="d">
        <process id="p" isExecutable="true">
          <startEvent id="start"><extensionElements><zeebe:formDefinition formId="order" /></extensionElements></startEvent>
          <sequenceFlow id="flow" sourceRef="start" targetRef="review" />
          <userTask id="review"><extensionElements>${kind}<zeebe:formDefinition formId="review" /></extensionElements></userTask>
        </process>
      </definitions>`,
    },
  );
  await expect(engine.submitStartForm('p')).rejects.toThrow("'amount' is required");
  const instance = await engine.submitStartForm('p', { amount: 100 }, { as: 'ann' });

  await expect(engine.userTasks.submitForm('review', { discount: 101 })).rejects.toThrow(
    "'discount' is above the maximum",
  );
  await expect(engine.userTasks.submitForm('review', { total: 1 })).rejects.toThrow("'total' is computed");
  await engine.userTasks.submitForm('review', { discount: 20 });

  expect(instance.variables).toEqual({ amount: 100, day: '2026-06-16', discount: 20, ok: false, total: 80 });
  expect(engine.userTasks.open).toEqual([]);
});

it('says which form is missing', { tags: 'long' }, async () => {
  await using engine = await TestEngine.start();
  await engine.deploy(model('process p\ns: startEvent\ne: userTask native=true\nf: s -> e'));
  await engine.start('p');
  const task = engine.userTasks.at('e');

  await expect(engine.submitStartForm('q')).rejects.toThrow("The process 'q' is not deployed.");
  await expect(engine.submitStartForm('p')).rejects.toThrow(
    "The process 'p' has no linked or embedded form.",
  );
  await expect(engine.userTasks.submitForm('e')).rejects.toThrow(
    "The user task 'e' has no linked or embedded form.",
  );
  await engine.userTasks.complete('e');
  await expect(engine.userTasks.submitForm(task)).rejects.toThrow(`The user task ${task.key} is not open.`);
});
