"""Run it as python3 client.py URL, with the URL of any node, such as http://127.0.0.1:8081.

For a secured cluster: --ca FILE, --token-file FILE, and --cert FILE with --key FILE, or the variables QUORATE_CA,
QUORATE_TOKEN_FILE or QUORATE_TOKEN, QUORATE_CERT and QUORATE_KEY.
"""

import argparse
import http.client
import os
import re
import ssl
from urllib.parse import urlsplit

flags = argparse.ArgumentParser()
flags.add_argument("url")
for flag in ["ca", "cert", "key", "token-file"]:
    flags.add_argument("--" + flag, default=os.getenv("QUORATE_" + flag.upper().replace("-", "_")))
args = flags.parse_args()

tls = ssl.create_default_context(cafile=args.ca)
if args.cert:
    tls.load_cert_chain(args.cert, args.key)
token = os.getenv("QUORATE_TOKEN")
if args.token_file:
    with open(args.token_file, encoding="utf-8-sig") as file:
        token = file.read().strip()
authorization = {"Authorization": "Bearer " + token} if token else {}


def connect(parts):
    if parts.scheme == "https":
        return http.client.HTTPSConnection(parts.netloc, timeout=10, context=tls)
    return http.client.HTTPConnection(parts.netloc, timeout=10)


def from_node(response):
    """A proxy's own page, even with status 200, has neither a revision nor a problem document."""
    if response.status == 200:
        return re.fullmatch(r'(W/)?"\d+\.\d+"', response.headers.get("ETag", ""))
    return response.headers.get_content_type() == "application/problem+json"


def send(method, url, body=None, headers={}):
    """Follows a redirect (307) to the leader, which urllib.request does not do for a PUT."""
    while True:
        parts = urlsplit(url)
        connection = connect(parts)
        try:
            connection.request(method, parts.path + "?" + parts.query, body, {**authorization, **headers})
            response = connection.getresponse()
            text = response.read().decode()
        finally:
            connection.close()
        if not from_node(response):
            raise RuntimeError(f"status {response.status} is not from a node: the outcome is unknown")
        if response.status != 307:
            return response, text
        url = response.headers["Location"]


def increment(url):
    """Adds one by compare-and-set, so concurrent clients lose no increment."""
    while True:
        read, text = send("GET", url + "?consistency=confirmed")
        following = int(text) + 1
        etag = read.headers["ETag"]
        written, problem = send("PUT", url, str(following), {"If-Match": etag})
        if written.status == 200:
            return following
        # 412: another client was faster. Nothing was written, so read again and retry.
        if written.status != 412:
            raise RuntimeError(problem)


keys = args.url + "/v1/kv/"

# Returns 200 once two followers have the write.
response, text = send("PUT", keys + "greeting?w=2", "hello")
print(response.status, text)

response, text = send("GET", keys + "greeting?consistency=confirmed")
print(response.status, text)

send("PUT", keys + "visits", "0", {"If-None-Match": "*"})
print("visits:", increment(keys + "visits"))
