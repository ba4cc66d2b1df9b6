/** The messages and calls of the gateway; the protocol package derives them from gateway.proto. */
export * from '@grevy/protocol/gateway-messages/server';
