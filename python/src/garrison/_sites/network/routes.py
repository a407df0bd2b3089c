"""The ways to reach a server, each as options of a gRPC channel."""

import ipaddress
import os
import re
from urllib.parse import quote

from garrison._errors import GarrisonError
from garrison._place import rehearsal_folder

type Route = dict[str, str | int]

_EXPECTED = "expected http://HOST:PORT or http://USER:PASSWORD@HOST:PORT"
_PROXY = re.compile(
    r"(http://)?((?P<login>[^/]*)@)?(?P<host>[^/@:]+|\[[^/@]+\])(:(?P<port>[0-9]{1,5}))?(/.*)?"
)


def routes(address: str) -> list[Route]:
    """In the order in which a site first tries them."""
    check_proxy(address)
    host = _host(address)
    # gRPC verifies the name that it sends. Every server's certificate has the name garrison, but
    # it has the invited host only if the federation had recorded that when the server started.
    is_address = re.fullmatch(r"[\d.]+|\[.*", host)
    names = ["garrison"] if is_address else [host, "garrison"]
    return [
        {**proxy, "grpc.ssl_target_name_override": name}
        for proxy in _proxies(host.strip("[]"))
        for name in names
    ]


def check_proxy(address: str) -> None:
    """Refuses a proxy that the site would bypass. The value may be secret, so it is not shown."""
    if _is_exempt(_host(address).strip("[]")):
        return
    remedy = f"{_EXPECTED}; correct it, or list the server in no_proxy"
    if of_grpc := _first("grpc_proxy"):
        if not (of_grpc.startswith("http://") and _url(of_grpc)):
            raise GarrisonError(f"grpc_proxy: {remedy}")
    elif (secure := _first("https_proxy", "HTTPS_PROXY")) and not _url(secure):
        raise GarrisonError(f"https_proxy: {remedy}")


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
        urls = [secure, of_grpc or secure]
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
