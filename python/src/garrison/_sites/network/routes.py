"""The ways to reach a server, each as options of a gRPC channel."""

import ipaddress
import logging
import os
import re
from typing import TypeAlias
from urllib.parse import quote

from garrison._place import rehearsal_folder

Route: TypeAlias = dict[str, str | int]

LOG = logging.getLogger("garrison")
_EXPECTED = "expected http://HOST:PORT or http://USER:PASSWORD@HOST:PORT"
_PROXY = re.compile(
    r"(http://)?((?P<login>[^/]*)@)?(?P<host>[^/@:]+|\[[^/@]+\])(:(?P<port>[0-9]{1,5}))?(/.*)?"
)


def routes(address: str) -> list[Route]:
    """In the order in which a site first tries them."""
    host = _host(address)
    if problem := unusable_proxy(address):
        LOG.warning("the site connects WITHOUT the proxy in %s", problem)
    # gRPC verifies the name that it sends. Every server's certificate has the name garrison, but
    # it has the invited host only if the federation had recorded that when the server started.
    is_address = re.fullmatch(r"[\d.]+|\[.*", host)
    names = ["garrison"] if is_address else [host, "garrison"]
    return [
        {**proxy, "grpc.ssl_target_name_override": name}
        for proxy in _proxies(host.strip("[]"))
        for name in names
    ]


def unusable_proxy(address: str) -> str:
    """What HttpProxy.java would object to. It never repeats the value, which may be secret."""
    given = _first("https_proxy", "HTTPS_PROXY")
    if not given or _url(given) or _first("grpc_proxy") or _is_exempt(_host(address).strip("[]")):
        return ""
    return f"https_proxy: {_EXPECTED}; correct it, or list the server in no_proxy"


def _host(address: str) -> str:
    return address.rpartition(":")[0].lower().removesuffix(".")


def _proxies(host: str) -> list[Route]:
    """The ways of a Java site, and the one that gRPC would take by itself. "" is no proxy."""
    of_grpc = _first("grpc_proxy", "https_proxy", "http_proxy")
    of_grpc = of_grpc if of_grpc.startswith("http://") else ""
    secure = _url(_first("https_proxy", "HTTPS_PROXY"))
    if _is_exempt(host):
        urls = ["", of_grpc]
    elif _first("grpc_proxy"):
        urls = [of_grpc, secure or of_grpc]
    elif _first("https_proxy", "HTTPS_PROXY"):
        urls = [secure, of_grpc]
    else:
        urls = [of_grpc, "", _url(_first("http_proxy", "HTTP_PROXY"))]
    return [
        {"grpc.http_proxy": url} if url else {"grpc.enable_http_proxy": 0}
        for url in dict.fromkeys(url.removesuffix("/") for url in urls)
    ]


def _url(proxy: str) -> str:
    """Empty unless it names an HTTP proxy."""
    form = _PROXY.fullmatch(proxy)
    if not form or int(form["port"] or 80) > 65535:
        return ""
    login = quote(form["login"], safe=":%") + "@" if form["login"] else ""
    return f"http://{login}{form['host']}:{form['port'] or 80}"


def _is_exempt(host: str) -> bool:
    entries = filter(None, map(str.strip, _first("no_proxy", "NO_PROXY").lower().split(",")))
    return any(_covers(entry, host) for entry in entries)


def _covers(entry: str, host: str) -> bool:
    try:
        return ipaddress.ip_address(host) in ipaddress.ip_network(entry, strict=False)
    except ValueError:
        return entry == "*" or f".{host}".endswith(re.sub(r"^\*?\.?", ".", entry))


def _first(*variables: str) -> str:
    if rehearsal_folder():
        # Its server is on this machine
        return ""
    return next(filter(None, map(os.environ.get, variables)), "")
