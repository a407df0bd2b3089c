"""time_tls.py D N STEPS NODES PORT RANK: moves a cluster's bytes through bare TLS, and computes nothing.

The last rank is the server, and prints the milliseconds of a step in the second half of the run.
"""

import socket
import ssl
import sys
import time


def receive(connection: ssl.SSLSocket, buffer: bytearray) -> None:
    rest = memoryview(buffer)
    while rest:
        if not (count := connection.recv_into(rest)):
            raise EOFError
        rest = rest[count:]


def without_delay(connection: socket.socket) -> socket.socket:
    connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    return connection


def serve(parameters: bytearray, blocks: list[bytearray], steps: int, port: int) -> None:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain("tls.crt", "tls.key")
    with socket.create_server(("127.0.0.1", port)) as listener:
        nodes = [context.wrap_socket(without_delay(listener.accept()[0]), server_side=True) for _ in blocks]
    ends = []
    for _ in range(steps):
        for node in nodes:
            node.sendall(parameters)
        for node, block in zip(nodes, blocks):
            receive(node, block)
        ends.append(time.perf_counter())
    print("ms", 1000 * (ends[-1] - ends[-1 - steps // 2]) / (steps // 2))


def main() -> None:
    d, n, steps, nodes, port, rank = map(int, sys.argv[1:])
    parameters, block = bytearray(4 * d), bytearray(4 * d * n // nodes)
    if rank == nodes:
        serve(parameters, [block.copy() for _ in range(nodes)], steps, port)
        return
    context = ssl.create_default_context(cafile="tls.crt")
    connection = without_delay(socket.create_connection(("127.0.0.1", port)))
    with context.wrap_socket(connection, server_hostname="127.0.0.1") as server:
        for _ in range(steps):
            receive(server, parameters)
            server.sendall(block)


if __name__ == "__main__":
    main()
