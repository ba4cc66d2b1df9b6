// Error messages as workers write them. Each function is one cause; its messages differ for every number.
import { createHash } from 'node:crypto';

const hashOf = (number) => createHash('sha1').update(String(number)).digest('hex');
const uuidOf = (number) => hashOf(number).replace(/^(.{8})(.{4})(.{4})(.{4})(.{12}).*/, '$1-$2-$3-$4-$5');
const dateOf = (number) => new Date(Date.UTC(2026, 0, 1) + number * 31_415_926);

export const javaTimeout = (number) =>
  [
    `java.lang.IllegalStateException: Payment ${uuidOf(number)} was not confirmed by https://cards.example/v3/charges/${hashOf(number).slice(0, 12)}?attempt=${number % 3}`,
    '\tat com.example.shop.payment.CardClient.charge(CardClient.java:88)',
    ...(number % 3 === 0
      ? [`\tat jdk.internal.reflect.GeneratedMethodAccessor${number}.invoke(Unknown Source)`]
      : []),
    '\tat com.example.shop.payment.ChargeWorker.handle(ChargeWorker.java:41)',
    '\tat java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1136)',
    `Caused by: java.net.SocketTimeoutException: Read timed out after ${10_000 + number} ms`,
    '\tat java.base/sun.nio.ch.NioSocketImpl.timedRead(NioSocketImpl.java:288)',
    `\t... ${20 + (number % 7)} more`,
  ].join('\n');

export const nodeRefusedConnection = (number) =>
  [
    `Error: connect ECONNREFUSED 10.0.${number % 5}.${number % 250}:5432 (request ${hashOf(number).slice(0, 16)}, ${dateOf(number).toISOString()})`,
    '    at TCPConnectWrap.afterConnect [as oncomplete] (node:net:1611:16)',
    '    at async checkStock (file:///srv/stock/worker.mjs:27:18)',
    ...(number % 4 === 0
      ? ['    at process.processTicksAndRejections (node:internal/process/task_queues:95:5)']
      : []),
  ].join('\n');

export const pythonMissingKey = (number) =>
  [
    'Traceback (most recent call last):',
    '  File "/usr/lib/python3.12/site-packages/pyzeebe/task/task_builder.py", line 58, in run_original_task_function',
    '    returned_value = await task_function(**job.variables)',
    '  File "/srv/shipping/worker.py", line 34, in book_carrier',
    `    label = labels[parcel_id]`,
    '            ~~~~~~^^^^^^^^^^^',
    `KeyError: 'parcel-${uuidOf(number)}'`,
  ].join('\n');

export const declinedCard = (number) =>
  `Card of ${['mara', 'jonas.k', 'aylin'][number % 3]}@mail.example was declined on ${dateOf(number).toUTCString()}`;

export const germanBankError = (number) =>
  `Überweisung ${uuidOf(number).toUpperCase()} abgelehnt: <b>Konto gesperrt</b> (口座が凍結されています)`;
