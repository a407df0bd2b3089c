"""A site's connection to a server that is only a list of frames."""

from types import SimpleNamespace

import numpy as np

from garrison._sites.loop import Loop
from garrison._sites.model.layout import describe
from garrison._sites.network import wire
from garrison._sites.participant import Contribution, Participant
from garrison._sites.results import Results
from garrison._sites.storage.home import Home


def control(kind, **fields):
    return b"\0" + wire.MESSAGES["ToNode"](**{kind: fields}).SerializeToString()


def stages(codec="float32", clip=0, momentum=0):
    named = {"sample": {}, "gradient": {}}
    if clip:
        named["clip"] = {"norm": str(clip)}
    if momentum:
        named["momentum"] = {"beta": str(momentum)}
    named["codec"] = {"name": codec}
    return [{"name": name, "arguments": arguments} for name, arguments in named.items()]


def request(kind, step, *values, **fields):
    return [control(kind, step=step, **fields), *wire.vector(0, step, [np.float32(values)])]


def messages(frames, kind):
    """The site's messages of one kind."""
    parsed = (wire.MESSAGES["ToServer"].FromString(f[1:]) for f in frames if f[:1] == b"\0")
    return [getattr(message, kind) for message in parsed if message.HasField(kind)]


class Script:
    """Iterating gives the rounds. `sent` has the site's frames."""

    def __init__(self, folder, frames, tensors=None, evaluate=None, examples=0):
        self.frames, self.sent, home = iter(frames), [], Home(folder, "0" * 16)
        self.send = self.send_last = self.sent.append
        home.log.is_kept = False
        self.results = Results(home, evaluate, np.dtype("f4"))
        described = None if tensors is None else describe(tensors)
        offer = Contribution(described, examples, evaluate is not None)
        self.site = Participant(SimpleNamespace(address="here"), home, offer, Loop(), self.results)

    def __iter__(self):
        return self.site.join(self)
