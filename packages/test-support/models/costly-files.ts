// Files that cost far more to read than real ones.
export const repeated = (count, part) => Array.from({ length: count }, (_, index) => part(index)).join('');

export const file = (resourceName, text) => ({ resourceName, resource: new TextEncoder().encode(text) });

export const bpmn = (elements, { id = 'p', roots = '' } = {}) =>
  file(
    `${id}.bpmn`,
    `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:z="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="n">` +
      `<process id="${id}" isExecutable="true">${elements}</process>${roots}</definitions>`,
  );

export const START = '<startEvent id="start"/>';

export const tasks = (count, id = 'p') =>
  bpmn(START + repeated(count, (index) => `<task id="t${index}"/>`), { id });

export const timers = (count, cycle, id = 'p') =>
  bpmn(
    repeated(
      count,
      (index) =>
        `<startEvent id="s${index}"><timerEventDefinition><timeCycle>${cycle}</timeCycle></timerEventDefinition></startEvent>`,
    ),
    { id },
  );

/** A valid cycle that evaluates the expression first. */
export const cycleAfter = (expression) => `=if (${expression}) = null then "R/PT1H" else "R/PT2H"`;

export const NESTED_LOOPS = cycleAfter('count(for i in 1..300 return for j in 1..300 return i + j)');
