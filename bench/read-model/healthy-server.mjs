// What the list of problems needs besides a read model: a server with one partition, no workers and nothing wrong.
const brokers = [{ nodeId: 0, partitions: [{ partitionId: 1, leader: true, health: 'HEALTHY' }] }];

export const HEALTHY_SERVER = {
  bus: { topology: () => ({ partitionsCount: 1, clusterSize: 1, brokers }) },
  state: {
    partitions: async () => [{ partitionId: 1, position: 0 }],
    brokers: async () => [{ nodeId: 0, problems: [], replicas: [], refusedRecords: [] }],
    connectors: { list: async () => [] },
  },
  gateway: { settings: { authentication: { mode: 'none' } } },
  survey: { workers: async () => [] },
};
