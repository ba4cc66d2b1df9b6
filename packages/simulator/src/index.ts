/** `@grevy/simulator`: deterministic simulations that run the parts of a cluster in one thread from a seed, and inject faults. */
export { SimulatedProcess } from './simulated-process.js';
export {
  NO_FAULTS,
  SimulatedStream,
  type SimulatedConnection,
  type StreamFaults,
} from './simulated-stream.js';
export { simulateCluster, type ClusterSimulationResult } from './cluster-simulation.js';
export { SimulatedNetwork } from './simulated-channel.js';
