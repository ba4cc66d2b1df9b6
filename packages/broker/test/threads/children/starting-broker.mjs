// Starts a broker in the directory that it is given, and prints why that failed.
import { Broker } from '@grevy/broker';

const quiet = () => undefined;
try {
  await Broker.start({
    dataDirectory: process.argv[2],
    partitionCount: 2,
    maxThreads: 2,
    version: '8.3.13',
    advertisedHost: 'localhost',
    advertisedPort: 26500,
    exporters: [],
    logger: { debug: quiet, info: quiet, warn: quiet, error: quiet },
  });
  console.log('started');
} catch (error) {
  console.log(String(error));
}
