/** `@grevy/scaling`: the stored configuration of a cluster, the plans that change it, and their coordinator. */
export type * from './configuration/change-step.js';
export type * from './configuration/cluster-configuration.js';
export * from './configuration/configuration-json.js';
export * from './configuration/dimensions.js';
export * from './configuration/initial-configuration.js';
export * from './configuration/queries.js';
export * from './configuration/round-robin.js';
export type * from './coordination/configuration-store.js';
export * from './coordination/known-configuration.js';
export * from './coordination/partition-scaling.js';
export * from './coordination/ports.js';
export type * from './api/responses.js';
export { MAX_REPLICATION_FACTOR } from './limits.js';
export * from './planning/change-request.js';
