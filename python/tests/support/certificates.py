"""Certificates as an operator makes them with plain openssl commands. The CA has no `keyUsage`."""

from __future__ import annotations

import atexit
import functools
import shutil
import ssl
import subprocess
import tempfile
from pathlib import Path

NEW_KEY = "-newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes"


@functools.cache
def certificates() -> tuple[str, ssl.SSLContext]:
    """Returns the file of a CA, and the context of a server on 127.0.0.1."""
    directory = Path(tempfile.mkdtemp())
    atexit.register(shutil.rmtree, directory)
    (directory / "names").write_text("subjectAltName=IP:127.0.0.1")
    for command in (
        f"req -x509 {NEW_KEY} -subj /CN=ca -keyout ca.key -out ca.pem",
        f"req {NEW_KEY} -subj /CN=node -keyout key.pem -out request",
        "x509 -req -in request -CA ca.pem -CAkey ca.key -set_serial 1 -extfile names -out cert.pem",
    ):
        subprocess.run(["openssl", *command.split()], cwd=directory, check=True, capture_output=True)
    server = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    server.load_cert_chain(directory / "cert.pem", directory / "key.pem")
    return str(directory / "ca.pem"), server
