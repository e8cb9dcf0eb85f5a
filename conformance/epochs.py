"""Shows the writes of the real node, which stays in one epoch, in the epochs of a scenario's elections."""

from __future__ import annotations

import re
from dataclasses import replace

from .messages import Request, Response

REVISION = re.compile(r'(id: |^"|"(?:revision|after|resume|if_match)": ?")\d+\.(\d+)', re.MULTILINE)
VERSION_AND_EPOCH = re.compile(r'("version":(\d+),"epoch":)\d+')
EPOCH_AND_VERSION = re.compile(r'"epoch":\d+(,"version":(\d+))')
REVISION_HEADERS = ("if-match", "last-event-id")
REVISION_PARAMETERS = ("after", "from", "if_match", "min_version")


class Epochs:
    def __init__(self, real: int) -> None:
        self._real = real
        self._ends: list[int] = []  # the last version of each epoch that has ended

    @property
    def current(self) -> int:
        return self._real + len(self._ends)

    def end(self, last_version: int) -> None:
        self._ends.append(last_version)

    def to_real(self, request: Request) -> Request:
        return replace(
            request,
            query=self._to_real_fields(request.query, REVISION_PARAMETERS),
            headers=self._to_real_fields(request.headers, REVISION_HEADERS),
            body=REVISION.sub(rf"\g<1>{self._real}.\2", request.body.decode()).encode(),
        )

    def to_scripted(self, response: Response) -> Response:
        headers = {name: self.show(value) if name == "etag" else value for name, value in response.headers.items()}
        return replace(response, headers=headers, body=self.show(response.body.decode()).encode())

    def show(self, text: str) -> str:
        """Changes the epochs in JSON, an entity tag or an event of the real node."""
        text = REVISION.sub(lambda found: f"{found[1]}{self._epoch_of(found[2])}.{found[2]}", text)
        text = VERSION_AND_EPOCH.sub(lambda found: f"{found[1]}{self._epoch_of(found[2])}", text)
        return EPOCH_AND_VERSION.sub(lambda found: f'"epoch":{self._epoch_of(found[2])}{found[1]}', text)

    def _epoch_of(self, version: str) -> int:
        return self._real + sum(end < int(version) for end in self._ends)

    def _to_real_fields(self, fields: dict[str, str], names: tuple[str, ...]) -> dict[str, str]:
        return {
            name: re.sub(r'^("?)\d+\.(?=\d+"?$)', rf"\g<1>{self._real}.", value) if name in names else value
            for name, value in fields.items()
        }
