// A checkout with a parallel review, a coupon and a declined payment needs no polling, on three partitions with passwords.
// @module-tag long
import { GrevyClient } from '@grevy/client';
import { keyFromText, partitionOfKey } from '@grevy/protocol';
import { expect, it, onTestFinished } from 'vitest';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { send } from '@grevy/test-support/rest/rest-calls';
import { basic, gatewaySettingsOf } from '@grevy/test-support/server/configured-api';
import { startEmbeddedApi } from '@grevy/test-support/server/embedded-api';

const MODEL = `process checkout
  start: startEvent
  fork: parallelGateway
  review: userTask native=true
  quote: serviceTask type=quote
  payment: userTask native=true
  coupon: boundaryEvent attachedTo=payment onMessage=coupon correlationKey="=cart"
  charge: serviceTask type=charge
  declined: boundaryEvent attachedTo=charge error=DECLINED out.problem="=caught error()"
  paid: endEvent
  f1: start -> fork
  f2: fork -> review
  f3: fork -> quote
  f4: quote -> payment
  f5: coupon -> quote
  f6: payment -> charge
  f7: declined -> payment
  f8: charge -> paid`;
const password = 'a long password';

/** @returns a client with only the permissions that a backend needs */
async function startShop() {
  const settings = gatewaySettingsOf({ CAMUNDA_SECURITY_AUTHENTICATION_METHOD: 'basic' });
  const api = await startEmbeddedApi({ partitionCount: 3, settings });
  const [admin, shop] = ['admin', 'shop'].map(
    (username) =>
      new GrevyClient({
        address: api.gatewayAddress,
        restAddress: api.restAddress,
        basicAuth: { username, password },
        environment: {},
      }),
  );
  onTestFinished(() => Promise.all([admin.close(), shop.close()]).then(() => api.stop()));
  const create = async (path, body, headers = basic('admin', password)) =>
    expect((await send(api, 'POST', path, { body, headers })).status).toBe(201);
  await create('/setup/user', { username: 'admin', password }, {});
  await create('/users', { username: 'shop', password });
  await create('/authorizations', {
    ownerType: 'USER',
    ownerId: 'shop',
    resourceType: 'PROCESS_DEFINITION',
    resourceId: 'checkout',
    permissionTypes: [
      'CREATE_PROCESS_INSTANCE',
      'UPDATE_PROCESS_INSTANCE',
      'READ_PROCESS_INSTANCE',
      'READ_USER_TASK',
      'COMPLETE_USER_TASK',
    ],
  });
  await admin.deployResource({
    resources: [{ name: 'checkout.bpmn', content: Buffer.from(modelToXml(MODEL)) }],
  });
  return shop;
}

it("shows each customer the new total, and then the worker's error message", async () => {
  const client = await startShop();
  client.openWorker({
    type: 'quote',
    autoComplete: true,
    handler: (job) => ({ total: 100 - (client.parseVariables(job.variables).discount ?? 0) }),
  });
  client.openWorker({
    type: 'charge',
    handler: (job, context) =>
      client.parseVariables(job.variables).card === 'old'
        ? context.throwError({ errorCode: 'DECLINED', errorMessage: 'The card has expired.' })
        : context.complete(),
  });

  async function checkOut(cart) {
    const { processInstanceKey } = await client.createProcessInstance({
      bpmnProcessId: 'checkout',
      variables: { cart },
    });
    const next = (elementIds = ['payment', 'paid']) =>
      client.waitForNextStep({
        processInstanceKey,
        elementIds,
        onlyNamed: true,
        fetchVariables: ['total', 'problem'],
        requestTimeout: 600_000,
      });
    const payment = async (variables) => {
      const step = await next();
      expect(step).toMatchObject({ userTasks: [{ elementId: 'payment' }], variables });
      return (card) =>
        client.userTasks.complete({ userTaskKey: step.userTasks[0].userTaskKey, variables: { card } });
    };

    await payment({ total: 100 });
    await client.correlateMessage({ name: 'coupon', correlationKey: cart, variables: { discount: 10 } });
    const pay = await payment({ total: 90 });
    await pay('old');
    const payAgain = await payment({
      problem: { code: 'DECLINED', message: 'The card has expired.', elementId: 'charge' },
    });
    await payAgain('new');
    expect(await next()).toMatchObject({ status: 'ELEMENT', elements: [{ elementId: 'paid' }] });
    await client.userTasks.complete((await next(['review'])).userTasks[0]);
    expect((await next([])).status).toBe('COMPLETED');
    return partitionOfKey(keyFromText(processInstanceKey));
  }

  const partitions = await Promise.all(Array.from({ length: 12 }, (_, index) => checkOut(`cart-${index}`)));
  expect(new Set(partitions).size).toBe(3);
});
