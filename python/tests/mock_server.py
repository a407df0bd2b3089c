"""A scripted gRPC server, whose certificate has only the name garrison."""

import json
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime, timedelta

import grpc
from cryptography import x509
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives import serialization as forms
from cryptography.hazmat.primitives.asymmetric import ec
from scripted import control, request, stages

from garrison import Site
from garrison._sites.network import wire

PEM = forms.Encoding.PEM
RUN = "a" * 32


class Authority:
    def __init__(self):
        self.key, server = (ec.generate_private_key(ec.SECP256R1()) for _ in range(2))
        self.certificate = self.certify(self.key.public_key(), "authority")
        private = server.private_bytes(PEM, forms.PrivateFormat.PKCS8, forms.NoEncryption())
        public = self.certify(server.public_key(), "ps").public_bytes(PEM)
        self.tls = grpc.ssl_server_certificate_configuration([(private, public)])

    def certify(self, key, job):
        names = [x509.Name.from_rfc4514_string(f"CN={name}") for name in ("authority", job)]
        now, week = datetime.now(UTC), timedelta(7)
        others = [x509.DNSName("garrison"), x509.UniformResourceIdentifier(f"garrison:0/{job}/0")]
        return (
            x509.CertificateBuilder(*names, key, 1, now - week, now + week)
            .add_extension(x509.SubjectAlternativeName(others), False)
            .add_extension(x509.BasicConstraints(job == "authority", None), True)
            .sign(self.key, hashes.SHA256())
        )


class MockServer:
    """Each call follows the next script of `calls`, and then ends as a complete run does.

    A script holds: a dictionary, which offers the task with these changes; the number of a step;
    "evaluation"; "final"; a frame; a list of frames to be answered; a status that ends the call;
    or a function to call.
    Every parameter has the value of the step, and the run's last step is 9.
    """

    def __init__(self, folder):
        self.invitation, self.home = folder / "invite", folder / "home"
        self.task, self.files = {"dimension": 1, "tensors": [{"name": "w"}]}, []
        self.calls, self.strangers, self.keys, self.heard = [[]], [], [], []
        self.frames = []
        self.on_pending = lambda: None
        self._authority = own = Authority()
        methods = {
            "Enrol": grpc.unary_unary_rpc_method_handler(self._enrol),
            "Join": grpc.stream_stream_rpc_method_handler(self._join),
        }
        handler = grpc.method_handlers_generic_handler("garrison.Sites", methods)
        self.grpc = grpc.server(ThreadPoolExecutor(2), [handler])
        credentials = grpc.dynamic_ssl_server_credentials(
            own.tls, lambda: (self.strangers.pop() if self.strangers else own).tls
        )
        self.port = self.grpc.add_secure_port("127.0.0.1:0", credentials)
        self.grpc.start()
        self.invite()

    def invite(self, mail=str.encode, **changes):
        invitation = {
            "format": 1,
            "name": "zurich",
            "address": f"127.0.0.1:{self.port}",
            "token": "secret",
            "expires": "2099-01-01T00:00:00Z",
            "authority": self._authority.certificate.public_bytes(PEM).decode(),
            "fingerprint": self._authority.certificate.fingerprint(hashes.SHA256()).hex(),
        }
        self.invitation.write_bytes(mail(json.dumps(invitation | changes, indent=2)))

    def site(self, *tensors, **options):
        return Site(self.invitation, self.home, *tensors, **{"max_wait": 600, **options})

    def got(self, kind):
        return [getattr(message, kind) for message in self.heard if message.HasField(kind)]

    def _enrol(self, asked, context):
        self.keys.append(wire.MESSAGES["EnrolRequest"].FromString(asked).public_key)
        issued = self._authority.certify(forms.load_der_public_key(self.keys[-1]), "site")
        return wire.MESSAGES["EnrolReply"](certificate=issued.public_bytes(PEM)).SerializeToString()

    def _join(self, frames, context):
        self._await_answer(frames, context)
        for item in self.calls.pop(0) if self.calls else [grpc.StatusCode.ABORTED]:
            if isinstance(item, grpc.StatusCode):
                context.abort(item, "as scripted")
            elif isinstance(item, bytes):
                yield item
            elif callable(item):
                item()
            else:
                yield from self._request(item)
                self._await_answer(frames, context)

    def _request(self, item):
        if isinstance(item, dict):
            usual = {"protocol": 2, "run": RUN, "seats": 1, "codec": "float32", "stages": stages()}
            return [control("task", **(usual | self.task | item)), *self.files]
        if isinstance(item, list):
            return item
        if isinstance(item, int):
            return request("step", item, *[item] * self.task["dimension"], workers=[0])
        kind = {"evaluation": "evaluation_asked", "final": "final_model"}[item]
        return request(kind, 9, *[9] * self.task["dimension"])

    def _await_answer(self, frames, context):
        for frame in frames:
            self.frames.append(frame)
            if frame[:1] == b"\0":
                self.heard.append(wire.MESSAGES["ToServer"].FromString(frame[1:]))
                kind = self.heard[-1].WhichOneof("message")
                if kind in ("refused", "leaving"):
                    context.abort(grpc.StatusCode.FAILED_PRECONDITION, kind)
                if kind != "pending":
                    return
                self.on_pending()
