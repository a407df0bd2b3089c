"""Hosts on one machine whose links have a limited rate. They are network namespaces without a route out."""

import os
import subprocess
import sys
from typing import NamedTuple, Self

INTERFACE = "eth0"


class Limit(NamedTuple):
    """The rate in each direction, and how long a packet may wait before it is dropped."""

    mbit: int
    queue_ms: int


def configure(command: str) -> None:
    ended = subprocess.run(command.split(), capture_output=True, text=True, check=False)
    if ended.returncode:
        sys.exit(f"error: {command}: {ended.stderr.strip()}")


class Network:
    """Hosts on one bridge, numbered from 0. They exist only within the `with` block."""

    def __init__(self, hosts: int) -> None:
        self._hub = f"garrison-peers-{os.getpid()}"
        self._hosts = [f"{self._hub}-{self.address(host)}" for host in range(hosts)]

    def __enter__(self) -> Self:
        try:
            self._create()
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_: object) -> None:
        for name in [*self._hosts, self._hub]:
            subprocess.run(["ip", "netns", "delete", name], capture_output=True, check=False)

    def _create(self) -> None:
        configure(f"ip netns add {self._hub}")
        configure(f"ip -n {self._hub} link add switch up type bridge")
        for host, name in enumerate(self._hosts):
            configure(f"ip netns add {name}")
            configure(f"ip -n {self._hub} link add port{host} type veth peer name {INTERFACE} netns {name}")
            configure(f"ip -n {self._hub} link set port{host} master switch up")
            configure(f"ip -n {name} address add {self.address(host)}/24 dev {INTERFACE}")
            configure(f"ip -n {name} link set {INTERFACE} up")
            configure(f"ip -n {name} link set lo up")

    @staticmethod
    def address(host: int) -> str:
        return f"10.213.0.{host + 1}"

    def enter(self, host: int) -> list[str]:
        """Returns the words that run a command on a host."""
        return ["ip", "netns", "exec", self._hosts[host]]

    def launcher_script(self) -> str:
        """Returns a shell script that takes a host's address and a command, as ssh does."""
        return f'exec ip netns exec "{self._hub}-$1" sh -c "$2"\n'

    def is_listening(self, host: int, port: int) -> bool:
        return bool(subprocess.check_output([*self.enter(host), "ss", "-Hlt", f"sport = :{port}"]))

    def limit(self, limits: dict[int, Limit]) -> None:
        """Limits both directions of these hosts' links, and frees all others."""
        for host, name in enumerate(self._hosts):
            queue = "pfifo"
            if limit := limits.get(host):
                queue = f"tbf rate {limit.mbit}mbit burst 32kb latency {limit.queue_ms}ms"
            configure(f"tc -n {name} qdisc replace dev {INTERFACE} root {queue}")
            configure(f"tc -n {self._hub} qdisc replace dev port{host} root {queue}")
