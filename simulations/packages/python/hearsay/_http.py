"""Uses http.client, which unlike urllib ignores proxy settings."""

import json
from collections.abc import Iterator, Mapping
from contextlib import closing, contextmanager
from http.client import HTTPConnection, HTTPResponse
from typing import Any
from urllib.parse import urlencode, urlsplit

from ._errors import HearsayError


class Http:
    """Sends requests to one server. Thread-safe, because each request has its own connection."""

    def __init__(self, url: str, token: str, *, may_skip: bool = False) -> None:
        self.url = url
        self._may_skip = may_skip
        self._headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/json"}

    def json(self, method: str, path: str, fields: Mapping[str, object] | None = None) -> Any:
        """Returns the parsed response. `fields` are the body of a POST, and otherwise the query parameters."""
        with self.open(method, path, fields) as response:
            return json.load(response)

    @contextmanager
    def open(self, method: str, path: str, fields: Mapping[str, object] | None = None) -> Iterator[HTTPResponse]:
        """Yields a successful response before its body has been read."""
        present = {name: value for name, value in (fields or {}).items() if value is not None}
        with closing(HTTPConnection(urlsplit(self.url).netloc)) as connection:
            try:
                if method == "POST":
                    connection.request(method, path, json.dumps(present).encode(), self._headers)
                else:
                    connection.request(method, f"{path}?{urlencode(present)}", headers=self._headers)
                response = connection.getresponse()
            except OSError as error:
                raise ConnectionError(f"Cannot reach hearsay serve at {self.url}: {error}") from error
            if response.status >= 400:
                body = json.load(response)
                skip_reason = body.get("skipReason") if self._may_skip else None
                raise HearsayError(body["error"], response.status, body.get("field"), skip_reason)
            yield response
