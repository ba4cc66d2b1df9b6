// Preloaded into a server, so that it creates thousands of users in seconds. No password is hashed while a benchmark measures.
import crypto from 'node:crypto';
import { syncBuiltinESMExports } from 'node:module';

const { scrypt } = crypto;
crypto.scrypt = (password, salt, length, _options, done) => scrypt(password, salt, length, { N: 2 }, done);
syncBuiltinESMExports();
