// During a rolling upgrade, a gateway of either version corrects a loop on a leader of either version (spec 13 §9.7).
import { releasedServer } from '@grevy/test-support/clients/toolchains';
import { NATS_SERVER, RunningCluster } from '@grevy/test-support/cluster/running-cluster';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { expect, it, onTestFinished } from 'vitest';
import { EVENTUALLY, restart } from './upgraded-cluster.js';

const RELEASE = await releasedServer();
const MODEL = `process payout platform=8.9.0
  start: startEvent
  pay: serviceTask type=pay loop.inputCollection="=items" loop.inputElement=item loop.sequential=true
  f: start -> pay`;
const [A, B, C] = ['A', 'B', 'C'].map((iban) => ({ iban }));

it.skipIf(RELEASE === undefined || NATS_SERVER === undefined)(
  'both gateways edit a row, and word the rejection of a shortened list',
  { timeout: 400_000 },
  async () => {
    const env = { MANAGEMENT_ENDPOINTS_ENABLEDBYDEFAULT: 'true' };
    const cluster = await RunningCluster.start({ size: 3, partitionsCount: 2, firstEntry: RELEASE, env });
    onTestFinished(() => cluster.destroy());
    // The upgraded broker leads partition 2.
    const [older, newer] = [cluster.broker(0), await restart(cluster, 1)];
    await deployed(newer, modelToXml(MODEL));
    // Instances are started until both partitions have one. A key's upper bits are its partition.
    const keys = new Map<bigint, string>();
    const start = { processDefinitionId: 'payout', variables: { items: [A, B, C] } };
    await expect
      .poll(async () => {
        const key = (await send(newer, 'POST', '/process-instances', { body: start })).body
          .processInstanceKey;
        return key === undefined ? 0 : keys.set(BigInt(key) >> 51n, key).size;
      }, EVENTUALLY)
      .toBe(2);

    const rejections = [];
    for (const [index, gateway] of [older, newer].entries()) {
      for (const key of keys.values()) {
        const edit = (body: object) =>
          send(gateway, 'POST', `/grevy/element-instances/${key}/variable-edits`, { body });
        const edits = [{ path: 'items[1].iban', value: `NEW${index}` }];
        expect((await edit({ edits, ...(gateway === older && { refreshCopies: true }) })).body).toMatchObject(
          {
            changes: [{ kind: 'REPLACED' }, { kind: 'REFRESHED', name: 'item' }],
            kept: [],
          },
        );
        const removal = { edits: [{ path: 'items[3]', unset: true }] };
        const { status, body } = await edit(removal);
        expect([status, body.reason.kind]).toEqual([409, 'KEPT_LOOP_ITEM']);
        expect(body.detail).not.toContain('undefined');
        rejections.push(body.reason.problem);
        const forced = await send(gateway, 'POST', `/grevy/element-instances/${key}/variable-edits/dry-run`, {
          body: { ...removal, force: true },
        });
        expect(forced.body.kept).toContainEqual(expect.objectContaining({ kind: 'LOOP' }));
      }
    }
    // Only today's leader names a problem, so both kinds of leader have answered.
    expect(new Set(rejections)).toEqual(new Set(['LENGTH', undefined]));
  },
);
