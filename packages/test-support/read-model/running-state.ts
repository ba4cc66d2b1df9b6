// How a server describes the engine's state to the read model, for tests that restore lost history.
export { runningState } from '../../server/src/read-model/running-state.js';
