#!/usr/bin/env node
/** Entry of the command `grevy`. */
import { runGrevy, tolerateClosedOutput } from '@grevy/cli';

// Hide the deprecation warnings of Node.js about libraries, because they are meant for developers and not for users.
process.noDeprecation = true;
tolerateClosedOutput();
process.exitCode = await runGrevy(process.argv.slice(2));
