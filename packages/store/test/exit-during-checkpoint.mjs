// Exits with code 3 while a checkpoint is open.
import { CheckpointStore } from '@grevy/store';

const next = CheckpointStore.open(process.argv[2]).begin();
// This write is so large that it waits for the writer thread, which has then opened its transaction.
await next.write('things', [{ key: 1, bytes: new Uint8Array(5_000_000) }]);
process.exit(3);
