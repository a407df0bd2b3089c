"""The ways to reach a server, each as options of a gRPC channel."""

import ipaddress
import os
import re
from typing import TypeAlias

Route: TypeAlias = dict[str, str | int]


def routes(address: str) -> list[Route]:
    """In the order in which a site first tries them."""
    host = address.rpartition(":")[0].lower().removesuffix(".")
    # gRPC verifies the name that it sends. Every server's certificate has the name garrison, but
    # it has the invited host only if the federation had recorded that when the server started.
    is_address = re.fullmatch(r"[\d.]+|\[.*", host)
    names = ["garrison"] if is_address else [host, "garrison"]
    return [
        {**proxy, "grpc.ssl_target_name_override": name}
        for proxy in _proxies(host.strip("[]"))
        for name in names
    ]


def _proxies(host: str) -> list[Route]:
    """gRPC's own reading of the environment, and then that of HttpProxy.java if it may differ."""
    of_grpc = _first("grpc_proxy", "https_proxy", "http_proxy")
    of_java = "" if _is_exempt(host) else _first("https_proxy", "HTTPS_PROXY")
    if of_java and "://" not in of_java:
        of_java = "http://" + of_java
    if of_java and of_java != of_grpc:
        return [{}, {"grpc.http_proxy": of_java}]
    if of_grpc and (_is_exempt(host) or not _first("grpc_proxy", "https_proxy", "HTTPS_PROXY")):
        return [{}, {"grpc.enable_http_proxy": 0}]
    return [{}]


def _is_exempt(host: str) -> bool:
    entries = filter(None, map(str.strip, _first("no_proxy", "NO_PROXY").lower().split(",")))
    return any(_covers(entry, host) for entry in entries)


def _covers(entry: str, host: str) -> bool:
    try:
        return ipaddress.ip_address(host) in ipaddress.ip_network(entry, strict=False)
    except ValueError:
        return entry == "*" or f".{host}".endswith(re.sub(r"^\*?\.?", ".", entry))


def _first(*variables: str) -> str:
    return next(filter(None, map(os.environ.get, variables)), "")
