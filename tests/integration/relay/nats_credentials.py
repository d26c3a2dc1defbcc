"""An operator, an account and a user for NATS's decentralised authentication, as `nsc` would create them."""

import base64
import binascii
import json
import os

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

OPERATOR, ACCOUNT, USER, SEED = (base64.b32decode(letter + "A" * 7)[0] for letter in "OAUS")
UNLIMITED = dict.fromkeys(("subs", "data", "payload"), -1)


def nkey(data: bytes) -> str:
    return base64.b32encode(data + binascii.crc_hqx(data, 0).to_bytes(2, "little")).decode().rstrip("=")


def base64url(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


class Key:
    def __init__(self, kind: int) -> None:
        seed = os.urandom(32)
        self.private = Ed25519PrivateKey.from_private_bytes(seed)
        self.public = nkey(bytes([kind]) + self.private.public_key().public_bytes(Encoding.Raw, PublicFormat.Raw))
        self.seed = nkey(bytes([SEED | kind >> 5, (kind & 31) << 3]) + seed)

    def issue(self, subject: "Key", kind: str, **claims: object) -> str:
        parts = ({"typ": "JWT", "alg": "ed25519-nkey"},
                 {"iss": self.public, "sub": subject.public, "nats": {"type": kind, "version": 2, **claims}})
        text = ".".join(base64url(json.dumps(part).encode()) for part in parts)
        return text + "." + base64url(self.private.sign(text.encode()))


def create() -> tuple[str, str]:
    """Returns the server's configuration and the user's credentials file."""
    operator, system, account, user = Key(OPERATOR), Key(ACCOUNT), Key(ACCOUNT), Key(USER)
    limits = {**UNLIMITED, "conn": -1, "disk_storage": -1, "streams": -1}
    accounts = {one.public: operator.issue(one, "account", **claims)
                for one, claims in ((system, {}), (account, {"limits": limits}))}
    configuration = 'operator: "%s"\nsystem_account: "%s"\nresolver: MEMORY\nresolver_preload: %s\n' % (
        operator.issue(operator, "operator"), system.public, json.dumps(accounts))
    credentials = ("-----BEGIN NATS USER JWT-----\n%s\n------END NATS USER JWT------\n\n"
                   "-----BEGIN USER NKEY SEED-----\n%s\n------END USER NKEY SEED------\n")
    return configuration, credentials % (account.issue(user, "user", **UNLIMITED), user.seed)
