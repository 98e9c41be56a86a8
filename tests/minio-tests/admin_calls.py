"""For minio-tests.sh: calls each public method of minio-py's MinioAdmin. Each must work, or be refused by name."""

import inspect
import io
import os
import re

from minio import Minio, MinioAdmin
from minio.credentials import StaticProvider
from minio.datatypes import PeerInfo, PeerSite, SiteReplicationStatusOptions

ENDPOINT, ACCESS_KEY, SECRET_KEY = (os.environ[name] for name in ("SERVER_ENDPOINT", "ACCESS_KEY", "SECRET_KEY"))
REFUSAL = re.compile(r"KittenFS does not support the call \S+")
POLICY = {
    "Version": "2012-10-17",
    "Statement": [{"Effect": "Allow", "Action": ["s3:GetObject"], "Resource": ["arn:aws:s3:::photos/*"]}],
}


def new_client():
    return MinioAdmin(endpoint=ENDPOINT, credentials=StaticProvider(ACCESS_KEY, SECRET_KEY), secure=False)


def prepare(method, name):
    """Creates what a method works on, all with this name, and returns the arguments by parameter."""
    admin, key = new_client(), name + "-key"
    Minio(ENDPOINT, ACCESS_KEY, SECRET_KEY, secure=False).make_bucket(name)
    admin.policy_add(name, policy=POLICY)
    # A user costs two runs of Argon2.
    if re.search("user|group|policy|service_account", method):
        admin.user_add(name, "a-password")
        admin.group_add(name, [name])
    if method in ("detach_policy", "policy_unset"):
        admin.policy_set(name, user=name)
    if method.endswith("service_account") and not method.startswith("add"):
        admin.add_service_account(access_key=key, secret_key="a-password")
    return {
        **dict.fromkeys(("bucket", "group_name", "policy_name", "user", "user_dn", "key", "restore_id", "sites"), name),
        **dict.fromkeys(("members", "policies", "users", "groups"), [name]),
        "access_key": key if method.endswith("service_account") else name,
        "secret_key": "another-password",
        "policy": POLICY,
        "size": 1 << 20,
        "config": {"comment": "none"},
        "list_type": "users-only",
        "all_users": False,
        "peer_sites": [PeerSite(name, "http://" + ENDPOINT, ACCESS_KEY, SECRET_KEY)],
        "peer_info": PeerInfo(name, "http://" + ENDPOINT, "0", "false"),
        "options": SiteReplicationStatusOptions(),
        "app_name": "tests",
        "app_version": "1",
        "stream": io.StringIO(),
    }


def call(method, known):
    function = getattr(new_client(), method)
    try:
        function(**{name: known[name] for name in inspect.signature(function).parameters if name in known})
        print("PASSED", method, sep="\t")
    except Exception as failure:
        # config_get and config_history hide the server's refusal behind an UnboundLocalError of their own.
        cause = failure.__context__ if isinstance(failure, UnboundLocalError) else failure
        message = " ".join(f"{type(cause).__name__}: {cause}".split())
        print("REFUSED" if REFUSAL.search(message) else "FAILED", method, message, sep="\t")


for number, (public, _) in enumerate(inspect.getmembers(MinioAdmin, inspect.isfunction)):
    if not public.startswith("_"):
        call(public, prepare(public, f"name-{number}"))
