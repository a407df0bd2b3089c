"""Why a call failed, in the words of Reasons.java."""

import re

from garrison._sites.network import wire

_PROXY_REMEDIES = {
    "403": "ask its administrator to allow the server's host and port",
    "407": "give its user and password as http://USER:PASSWORD@HOST:PORT",
}
_TIMED_OUT = (
    "the TLS handshake timed out; the other end may be overloaded, or another program may have"
    " that port"
)


def reason(failure: str) -> str:
    if status := _proxy_status(failure):
        remedy = _PROXY_REMEDIES.get(status, "check that it can reach the server")
        return f"the proxy answered with status {status}; {remedy}"
    # At its deadline, gRPC closes its own endpoint
    timed_out = re.search("Handshake (timed out|read failed .Endpoint closing)", failure)
    return _TIMED_OUT if timed_out else wire.printable(failure)


def is_absence(failure: str) -> bool:
    """Whether nobody listens there, which is normal before the server has started."""
    return "Connection refused" in failure


def is_proxys_refusal(failure: str) -> bool:
    return _proxy_status(failure) in _PROXY_REMEDIES


def is_stranger(failure: str) -> bool:
    """Whether the other end has a foreign certificate, or does not speak TLS."""
    signs = "CERTIFICATE_VERIFY_FAILED", "BAD_SIGNATURE", "WRONG_VERSION_NUMBER"
    return any(sign in failure for sign in signs)


def _proxy_status(failure: str) -> str:
    found = re.search(r"HTTP proxy returned response code (\d{3})", failure)
    return found[1] if found else ""
