// Plays recorded pages to a server, each over connections of its own, with its event stream: all that a browser does to a
// server, and none of what it does with the answers. It shares the processors of the server that is measured, so it does as
// little as it can: requests are bytes that were prepared, and of answers only the length is read.
//
// Its parent says `play` and `pause`; after a pause it tells what it has done since.
import { connect } from 'node:net';

const { port, recordings } = JSON.parse(process.argv[2]);
/** As browsers have for one server, next to the one with the event stream. */
const CONNECTIONS = 5;
const HEAD_END = Buffer.from('\r\n\r\n');

let answers = 0;
let bytes = 0;

/** One connection that asks one question after the other. */
class Connection {
  #socket = connect(port, '127.0.0.1').setNoDelay();
  /** Bytes that are still to come of an answer; 0 before its head. */
  #missing = 0;
  isFree = true;

  constructor(onFree) {
    this.#socket.on('data', (data) => {
      bytes += data.length;
      if (this.#missing > 0) {
        this.#missing -= data.length;
      } else {
        // The server writes a head in one piece.
        const bodyAt = data.indexOf(HEAD_END) + HEAD_END.length;
        const length = /^content-length: (\d+)/im.exec(data.toString('latin1', 0, bodyAt));
        this.#missing = Number(length?.[1] ?? 0) - (data.length - bodyAt);
      }
      if (this.#missing > 0) return;
      this.#missing = 0;
      answers += 1;
      this.isFree = true;
      onFree();
    });
  }

  send(text) {
    this.isFree = false;
    this.#socket.write(text);
  }

  close() {
    this.#socket.destroy();
  }
}

class Page {
  #lastEvent;
  #waiting = [];
  #timers = new Set();
  #connections = Array.from({ length: CONNECTIONS }, () => new Connection(() => this.#sendNext()));
  #events = connect(port, '127.0.0.1');

  constructor({ requests, lengthMs }) {
    this.requests = requests.map(prepared);
    this.lengthMs = lengthMs;
    this.#events.write(headOf('GET', '/v2/grevy/events') + '\r\n');
    this.#events.on('data', (data) => {
      this.#lastEvent = /^id: (.*)$/m.exec(data.toString('latin1', 0, 1_000))?.[1] ?? this.#lastEvent;
    });
    // Beginning anywhere: people do not open their pages at the same moment.
    this.#play(Math.random() * lengthMs);
  }

  close() {
    for (const timer of this.#timers) clearTimeout(timer);
    for (const connection of this.#connections) connection.close();
    this.#events.destroy();
  }

  #play(offsetMs) {
    this.#timers.clear();
    for (const request of this.requests) {
      if (request.atMs < offsetMs) continue;
      this.#after(request.atMs - offsetMs, () => {
        this.#waiting.push(request);
        this.#sendNext();
      });
    }
    this.#after(this.lengthMs - offsetMs, () => this.#play(0));
  }

  #after(delayMs, work) {
    this.#timers.add(setTimeout(work, delayMs));
  }

  #sendNext() {
    const free = this.#connections.find(({ isFree }) => isFree);
    if (free === undefined) return;
    const next = this.#waiting.shift();
    if (next === undefined) return;
    const event =
      next.heardEvent && this.#lastEvent !== undefined ? `grevy-event: ${this.#lastEvent}\r\n` : '';
    free.send(next.head + event + next.body);
  }
}

function prepared({ atMs, method, path, body, heardEvent }) {
  const content =
    body === undefined || body === null
      ? ''
      : `content-type: application/json\r\ncontent-length: ${Buffer.byteLength(body)}\r\n`;
  return { atMs, heardEvent, head: headOf(method, path) + content, body: `\r\n${body ?? ''}` };
}

function headOf(method, path) {
  return `${method} ${path} HTTP/1.1\r\nhost: 127.0.0.1:${port}\r\naccept-encoding: gzip, deflate, br\r\n`;
}

let pages = [];
let cpuBefore;

process.on('message', (order) => {
  if (order === 'play') {
    answers = 0;
    bytes = 0;
    cpuBefore = process.cpuUsage();
    pages = recordings.map((recording) => new Page(recording));
    return;
  }
  for (const page of pages) page.close();
  const { user, system } = process.cpuUsage(cpuBefore);
  process.send({ cpuMs: (user + system) / 1_000, answers, bytes });
});
