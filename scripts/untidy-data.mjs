// Fills a server with untidy data, to look at the monitor and the command line as operators see them.
import { fillWithUntidyData } from '@grevy/test-support/untidy-data/fill.mjs';

const USAGE = `Usage: node scripts/untidy-data.mjs URL [ORDERS]

Deploys models such as 'order' and 'shipping' and takes their jobs, so use a server that has no other work.
URL is that of the REST API, such as http://localhost:8080. ORDERS is 3000 by default.
GREVY_AUTHORIZATION is sent as the Authorization header.`;

const [url = '', size = '3000'] = process.argv.slice(2);
if (!/^https?:\/\//.test(url) || !/^[1-9]\d*$/.test(size)) {
  console.error(USAGE);
  process.exit(2);
}
const authorization = process.env.GREVY_AUTHORIZATION;
const headers = authorization === undefined ? {} : { authorization };
const { orders, refunds } = await fillWithUntidyData(url, { orders: Number(size), headers });
console.log(`Started ${orders.length} orders and ${refunds.length} refunds.`);
