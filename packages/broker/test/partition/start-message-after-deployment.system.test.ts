// A start message goes to the partition of its correlation key, which may get the deployment late.
import { NO_KEY } from '@grevy/protocol';
import { publishOn, sendTo, startBroker } from '@grevy/test-support/broker/running-broker';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { expect, it } from 'vitest';

const SHIPPING = modelToXml(`process shipping
  paid: startEvent onMessage=paid
  ship: serviceTask type=ship
  f1: paid -> ship`);

it.each([
  ['a lost transmission', 1],
  ['a long outage', Infinity],
])('a start message finds its deployment after %s', async (_name, lostTransmissions) => {
  let losses = lostTransmissions;
  let isDistributed = false;
  const carry = (command, deliver) => {
    if (command.valueType === 'DEPLOYMENT' && (losses -= 1) >= 0) return;
    isDistributed ||= command.intent === 'ACKNOWLEDGE' && command.value.valueType === 'DEPLOYMENT';
    deliver(command);
  };
  const broker = await startBroker({ partitionCount: 2, links: { carry } });
  const announced = [];
  broker.bus.onJobsAvailable((jobType, partitionId) => announced.push({ jobType, partitionId }));
  const resources = [{ resourceName: 'shipping.bpmn', resource: Buffer.from(SHIPPING) }];

  await sendTo(broker, 'DEPLOYMENT', 'CREATE', NO_KEY, { resources });
  const published = publishOn(broker, 2);
  losses = 0;

  expect(await published).toBe(2);
  await expect.poll(() => isDistributed).toBe(true);
  await expect.poll(() => announced).toEqual([{ jobType: 'ship', partitionId: 2 }]);
});
