// A replicated stream in memory, with faults.
export { SimulatedStream, type StreamFaults } from '../../simulator/src/simulated-stream.js';
