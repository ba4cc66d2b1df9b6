// The connectors that are installed separately, for tests of rules that hold for every connector.
export { KAFKA_CONSUMER, KAFKA_PRODUCER } from '../../connector-kafka/src/index.js';
