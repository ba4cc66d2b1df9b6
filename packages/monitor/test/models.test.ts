// What the pages read from BPMN and DMN files.
import { rejected, serve } from './mock-page.js';
import './mock-elements.js';
import { describe, expect, it } from 'vitest';
import { dataOfInputs, decisionTableOf, literalExpressionOf } from '../src/decisions/decision-table.js';
import { modelOf, nameIn, parsed } from '../src/diagram/model.js';
import { settingsOf } from '../src/elements/element-settings.js';
import { peopleIn } from '../src/people/people-in-variables.js';
import { suggestionsFor } from '../src/search/suggestions.js';

const XML = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:z="zeebe"><process>
  <documentation/><laneSet id="lanes"/><z:foreign id="foreign"/>
  <startEvent id="start"><z:output source="=started by()" target="case.by"/></startEvent>
  <exclusiveGateway id="split" default="f2"/>
  <sequenceFlow id="f1" sourceRef="split" targetRef="pay"><conditionExpression> =a </conditionExpression></sequenceFlow>
  <sequenceFlow id="f2" sourceRef="split" targetRef="end"/>
  <sequenceFlow id="f3" sourceRef="pay" targetRef="tools"/>
  <receiveTask id="pay" name=" Get&#10; paid " messageRef="m">
    <documentation> By card </documentation>
    <z:input source="=b" target="other"/><z:property name="io.camunda.tool:name" value="charge"/>
    <z:property name="colour" value="red"/><z:unknown name="io.camunda.tool:name" value="no"/>
  </receiveTask>
  <adHocSubProcess id="tools" name="Tools">
    <userTask id="ask"><z:assignmentDefinition assignee="= boss"/></userTask>
    <scriptTask id="note"><z:script expression='=completed by("ask")' resultVariable="clerk"/></scriptTask>
    <sequenceFlow id="f4" sourceRef="ask" targetRef="note"><z:header key="a" value="b"/></sequenceFlow>
    <task id="undo" isForCompensation="true"/><subProcess id="event" triggeredByEvent="true"/>
    <completionCondition>=done</completionCondition>
  </adHocSubProcess>
  <endEvent id="end"/><endEvent id="send"><z:taskDefinition type="mail"/></endEvent>
  <parallelGateway id="join"><z:executionListener eventType="start" type="log"/></parallelGateway>
  </process><message id="m" name="paid"><z:subscription correlationKey="=id"/></message></definitions>`;

/** Models are cached by their key, so each test takes new keys. */
let lastKey = 0;
const newKey = () => String(++lastKey);
const serveModel = (otherwise: object) =>
  serve((path) => (path.endsWith('/xml') ? new Response(XML) : otherwise));

describe('a process', () => {
  it('has named elements, of which some never hold a token and some can be activated', () => {
    const model = parsed(XML);
    expect([...model.elements.keys()].join(' ')).toBe(
      'start split pay tools end send join ask note undo event',
    );
    expect(['pay', 'end'].map((id) => model.elements.get(id))).toEqual([
      { id: 'pay', type: 'receiveTask', name: 'Get paid', documentation: 'By card' },
      { id: 'end', type: 'endEvent', name: 'end', documentation: '' },
    ]);
    expect([...model.passedIds]).toEqual(['start', 'split', 'end']);
    expect([...model.activatableIds]).toEqual([['tools', ['ask']]]);
    expect(['tools#innerInstance', 'gone'].map((id) => nameIn(model, id))).toEqual(['Tools', 'gone']);
  });

  it.each([
    ['split', ['To Get paid: =a', 'To end: default flow']],
    ['pay', ['Input: other ← =b', 'MCP tool: charge', 'Message: paid', 'Correlation key: =id']],
    ['tools', ['Completion condition: =done']],
    ['send', ['Job type: mail']],
    ['gone', []],
  ])('shows for %s only its own settings', (id, settings) => {
    const model = parsed(XML);
    expect(settingsOf(model, id).map(({ label, value }) => `${label}: ${value}`)).toEqual(settings);
  });

  it('is loaded once, but again after a failure', async () => {
    const key = newKey();
    serve(() => rejected(503));
    await expect(modelOf(key)).rejects.toThrow('No.');
    const requests = serveModel({});
    expect([(await modelOf(key)).xml, (await modelOf(key)).xml, requests.length]).toEqual([XML, XML, 1]);
  });

  it('says which variables hold usernames, and only these are looked up', async () => {
    const requests = serveModel({ users: [{ id: 'ana', name: 'Ana Berg' }] });
    const values = { other: '"eve"', case: '{"by":"ana"}', boss: '"ben"', clerk: '"ana"' };
    const variables = Object.entries(values).map(([name, value]) => ({ name, value }));
    const ana = { username: 'ana', name: 'Ana Berg' };
    expect(Object.fromEntries(await peopleIn(variables, newKey()))).toEqual({ 'case.by': ana, clerk: ana });
    expect((await peopleIn([{ name: 'boss', value: '"b', isTruncated: true }], newKey())).size).toBe(0);
    expect(requests.flatMap(({ body }) => body ?? [])).toEqual([{ usernames: ['ana', 'ben'] }]);
  });

  it('offers six elements of its latest version to the search line', async () => {
    const requests = serveModel({ items: [{ processDefinitionKey: newKey() }] });
    const offered = async (word: string) => (await suggestionsFor(`process:order at:${word}`, {}))[0]?.items;
    expect(await offered('get')).toEqual([
      { text: 'at:pay', note: 'Get paid', take: { fill: 'process:order at:pay ' } },
    ]);
    expect(await offered('')).toHaveLength(6);
    expect(requests[0].body.filter).toEqual({ processDefinitionId: 'order', isLatestVersion: true });
    serveModel({ items: [] });
    expect(await offered('')).toBeUndefined();
  });
});

describe('a decision', () => {
  const DMN = `<definitions>
    <inputData id="d1" name="Invoice"><variable name="invoice"/></inputData><inputData id="tier"/>
    <decision id="sum"><literalExpression><text> a + b </text></literalExpression></decision>
    <decision id="plain"><decisionTable/></decision>
    <decision id="rate"><decisionTable hitPolicy="FIRST">
      <input id="i1" label="Total"><inputExpression><text> invoice.total </text></inputExpression></input>
      <input id="i2"><inputExpression><text>tier</text></inputExpression></input><input/>
      <output id="o1" name="rate" label="Rate"/><output id="o2" name="fee"/><output id="o3"/>
      <rule id="r1"><description>Rare</description><inputEntry> 1 </inputEntry><outputEntry>2</outputEntry></rule>
      <rule id="r2"><annotationEntry>All</annotationEntry><annotationEntry>others</annotationEntry></rule>
    </decisionTable></decision></definitions>`;
  const column = (id: string, label: string, expression: string) => ({ id, label, expression });

  it('has labelled columns, each of which knows its input data', () => {
    const table = decisionTableOf(DMN, 'rate');
    const inputs = [column('i1', 'Total', 'invoice.total'), column('i2', 'tier', 'tier'), column('', '', '')];
    expect(table).toEqual({
      hitPolicy: 'FIRST',
      inputs,
      outputs: [column('o1', 'Rate', 'rate'), column('o2', 'fee', 'fee'), column('o3', 'Result', '')],
      rules: [
        { id: 'r1', inputs: ['1'], outputs: ['2'], note: 'Rare' },
        { id: 'r2', inputs: [], outputs: [], note: 'All others' },
      ],
    });
    expect(Object.fromEntries(dataOfInputs(DMN, table))).toEqual({ d1: [inputs[0]], tier: [inputs[1]] });
  });

  it('is a table, a literal expression or missing', () => {
    const ids = ['plain', 'sum', 'gone'];
    expect(ids.map((id) => decisionTableOf(DMN, id)?.hitPolicy)).toEqual(['UNIQUE', undefined, undefined]);
    expect(ids.map((id) => literalExpressionOf(DMN, id))).toEqual(['', 'a + b', '']);
  });
});
