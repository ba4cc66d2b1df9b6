// An HTTP/1.1 client that does as little as it can, because it shares the cores with the server that it measures.
// It posts ASCII text to this machine over connections that it keeps, and reads responses that have a length.
import { connect } from 'node:net';

const READ_BUFFER = Buffer.alloc(1 << 18);
const END_OF_HEAD = '\r\n\r\n';

export class LightHttp {
  #idle = [];
  #connections = new Set();
  #isClosed = false;

  constructor(port, headers = {}) {
    this.port = port;
    this.headers = Object.entries(headers)
      .map(([name, value]) => `${name}: ${value}\r\n`)
      .join('');
  }

  /** Resolves to the body. @throws an error with `status` for a response other than 2xx */
  post(path, body, type = 'application/json') {
    const head = `POST ${path} HTTP/1.1\r\nHost: localhost:${this.port}\r\n${this.headers}Accept: application/json\r\nContent-Type: ${type}\r\nContent-Length: ${body.length}`;
    return new Promise((resolve, reject) => this.#send({ text: head + END_OF_HEAD + body, resolve, reject }));
  }

  close() {
    this.#isClosed = true;
    for (const { socket } of this.#connections) socket.destroy();
  }

  #send(request) {
    if (this.#isClosed) return request.reject(new Error('The client is closed'));
    const connection = this.#idle.pop() ?? this.#open();
    connection.request = request;
    connection.socket.write(request.text, 'latin1');
  }

  #open() {
    const connection = { received: '', isReused: false };
    const callback = (length) => this.#receive(connection, READ_BUFFER.toString('latin1', 0, length));
    const onread = { buffer: READ_BUFFER, callback };
    connection.socket = connect({ host: '127.0.0.1', port: this.port, noDelay: true, onread })
      .on('error', (error) => (connection.error = error))
      .on('close', () => this.#closed(connection));
    this.#connections.add(connection);
    return connection;
  }

  #receive(connection, text) {
    const received = (connection.received += text);
    const headLength = received.indexOf(END_OF_HEAD);
    if (headLength === -1) return;
    const bodyAt = headLength + END_OF_HEAD.length;
    const length = Number(/content-length: (\d+)/i.exec(received.slice(0, headLength))?.[1] ?? 0);
    if (received.length < bodyAt + length) return;
    const { resolve, reject } = connection.request;
    this.#idle.push(Object.assign(connection, { received: '', request: undefined, isReused: true }));
    const status = Number(received.slice('HTTP/1.1 '.length, 'HTTP/1.1 200'.length));
    const body = received.slice(bodyAt);
    if (status < 300) resolve(body);
    else reject(Object.assign(new Error(`HTTP ${status}: ${body}`), { status }));
  }

  #closed(connection) {
    const { request, isReused, received, error } = connection;
    this.#connections.delete(connection);
    this.#idle = this.#idle.filter((other) => other !== connection);
    if (request === undefined) return;
    // The server has closed an idle connection just as it was used again.
    if (isReused && received === '') this.#send(request);
    else request.reject(error ?? new Error('The connection has closed'));
  }
}
