"""A plugin for pytest that starts kazoo's servers before the first test.

Otherwise the first test starts them and fails if they take longer than 15 seconds, as on a busy machine.
"""

import socket
import time

from kazoo.testing.harness import get_global_cluster


def is_serving(port):
    try:
        with socket.create_connection(("127.0.0.1", port), timeout=10) as connection:
            connection.sendall(b"srvr")
            return b"Mode" in connection.recv(4096)
    except OSError:
        return False


def pytest_sessionstart():
    cluster = get_global_cluster()
    cluster.start()
    while not all(is_serving(server.client_port) for server in cluster):
        time.sleep(0.1)
