/** The release of Grevy. The versions in a topology are Camunda's, because clients choose their features by them. */

export const GREVY_VERSION = '2.2.0';

/** The gRPC trailer in which the response to `Topology` names the gateway's release. */
export const GREVY_VERSION_TRAILER = 'grevy-version';

/** The major version of Node.js that `engines` in package.json demands. New projects get it for their image and their CI. */
export const NODE_MAJOR = '26';
