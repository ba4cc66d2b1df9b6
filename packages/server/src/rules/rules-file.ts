/** A broker's copy of the stored rules, from which a cluster starts while partition 1 is down (ADR 340). */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { writeFileAtomically } from '@grevy/broker';
import type { RulesValue } from '@grevy/protocol';
import { createHash } from 'node:crypto';
import type { RulesFollowerOptions } from './rules-follower.js';

const checksumOf = (text: string): string => createHash('sha256').update(text).digest('hex');

/** A file that is missing or damaged counts as no copy. */
export function rulesFile(dataDirectory: string): NonNullable<RulesFollowerOptions['file']> {
  const path = join(dataDirectory, 'rules.txt');
  return {
    async read() {
      const [checksum, json = ''] = (await readFile(path, 'utf8').catch(() => '')).split('\n');
      // The cast is safe, because the checksum shows that `write` has written this text.
      return checksum === checksumOf(json) ? (JSON.parse(json) as RulesValue) : undefined;
    },
    write(copy) {
      const json = JSON.stringify(copy);
      return writeFileAtomically(path, `${checksumOf(json)}\n${json}\n`);
    },
  };
}
