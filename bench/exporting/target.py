# A search server that takes everything at once. Bodies are thrown away by the system, unread (MSG_TRUNC): it shares the
# processors with what is measured, as no search server of a real installation does.
import re
import socket
import sys
import threading

ANSWER = b'{"acknowledged":true,"errors":false}'
HEAD = b"HTTP/1.1 200 OK\r\ncontent-type: application/json\r\ncontent-length: %d\r\n\r\n" % len(ANSWER)
unread = memoryview(bytearray(1 << 20))


def serve(connection):
    while True:
        head = b""
        while b"\r\n\r\n" not in head:
            received = connection.recv(65_536)
            if not received:
                return
            head += received
        end = head.index(b"\r\n\r\n") + 4
        length = re.search(rb"content-length: (\d+)", head[:end], re.IGNORECASE)
        missing = int(length[1]) - (len(head) - end) if length else 0
        while missing > 0:
            dropped = connection.recv_into(unread, min(missing, len(unread)), socket.MSG_TRUNC)
            if dropped == 0:
                return
            missing -= dropped
        connection.sendall(HEAD + ANSWER)


def accept(server):
    while True:
        connection, _ = server.accept()
        threading.Thread(target=serve, args=(connection,), daemon=True).start()


server = socket.create_server(("127.0.0.1", 0))
print(server.getsockname()[1], flush=True)
threading.Thread(target=accept, args=(server,), daemon=True).start()
sys.stdin.read()
