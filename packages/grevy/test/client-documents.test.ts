// `client.documents` gives the same results with a server and with the test engine.
import { GrevyClient } from '@grevy/client';
import { TestEngine } from '@grevy/testing';
import { afterAll, describe, expect, it } from 'vitest';
import { startEmbeddedApi } from '@grevy/test-support/server/embedded-api';

const api = await startEmbeddedApi({ partitionCount: 1, isReadable: false });
const remote = new GrevyClient({
  address: api.gatewayAddress,
  restAddress: api.restAddress,
  environment: {},
});
const engine = await TestEngine.start({ now: '2030-01-01T00:00:00Z' });
afterAll(() => Promise.all([remote.close(), engine.close(), api.stop()]));

describe.each([
  ['a server', remote.documents],
  ['the test engine', engine.client.documents],
])('%s', (_, documents) => {
  it('uploads, downloads, links and deletes a document', async () => {
    const bytes = [0, 255, 13, 10];
    const metadata = {
      fileName: 'März "1".pdf',
      contentType: 'application/pdf',
      processInstanceKey: '2251799813685249',
      customProperties: { id: 2n ** 60n },
    };

    const reference = await documents.upload({
      content: Uint8Array.from(bytes),
      documentId: 'a/b ?c',
      ...metadata,
    });

    expect(reference).toEqual({
      'camunda.document.type': 'camunda',
      storeId: 'local',
      documentId: 'a/b ?c',
      contentHash: expect.stringMatching(/^[\da-f]{64}$/),
      metadata: { ...metadata, size: 4, expiresAt: null, processDefinitionId: null },
    });
    (await documents.download(reference)).fill(1);
    expect([...(await documents.download(reference))]).toEqual(bytes);
    const linked = await fetch((await documents.createLink(reference, { timeToLiveMs: 600_000 })).url);
    expect([...new Uint8Array(await linked.arrayBuffer())]).toEqual(bytes);
    await documents.delete(reference);
    await expect(documents.download(reference)).rejects.toMatchObject({ code: 'NOT_FOUND' });
  });

  it('rejects wrong requests', async () => {
    const reference = await documents.upload({ content: '' });
    const { documentId } = reference;
    const invalid = { code: 'INVALID_ARGUMENT' };

    expect(reference.metadata).toMatchObject({ fileName: documentId, size: 0 });
    await expect(documents.upload({ content: '', documentId })).rejects.toMatchObject({
      code: 'ALREADY_EXISTS',
    });
    await expect(documents.upload({ content: '', expiresAt: 'soon' })).rejects.toMatchObject(invalid);
    await expect(documents.upload({ content: '', filename: 'a' })).rejects.toMatchObject(invalid);
    await expect(documents.download({ documentId })).rejects.toMatchObject(invalid);
    await expect(documents.createLink(reference, { timeToLiveMs: 0 })).rejects.toMatchObject(invalid);
    await expect(documents.download([reference])).rejects.toThrow('was a list');
    await expect(documents.delete({ documentId: '..' })).rejects.toThrow(TypeError);
  });
});

it('lets a document expire by the clock of the test engine', async () => {
  const { documents } = engine.client;
  const reference = await documents.upload({ content: 'ä', expiresAt: new Date('2030-01-02T00:00:00Z') });
  expect(new TextDecoder().decode(await documents.download(reference))).toBe('ä');

  await engine.advance('P1D');

  await expect(documents.download(reference)).rejects.toMatchObject({ code: 'NOT_FOUND' });
});
