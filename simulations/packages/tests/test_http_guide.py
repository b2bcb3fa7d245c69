"""Runs every example and table row of test-over-http.md, from the guide's own text. One that is unknown here fails.

Run these tests with `hearsay` on the PATH.
"""

import json
import re
import socket
import subprocess
from contextlib import ExitStack, closing, contextmanager
from http.client import HTTPConnection
from itertools import islice
from urllib.parse import urlsplit

import pytest
from guides import assert_recipe_runs, code_in, each_row, examples, tables

GUIDE = "test-over-http.md"
TABLES = tables(GUIDE)


class Api:
    def __init__(self, ready):
        self._address = urlsplit(ready["url"]).netloc
        self._headers = {"Authorization": f"Bearer {ready['token']}"}

    @contextmanager
    def open(self, method, path, body=None):
        with closing(HTTPConnection(self._address, timeout=120)) as connection:
            connection.request(method, path, body.encode() if body else None, self._headers)
            with connection.getresponse() as response:
                yield response

    def send(self, method, path, fields=None):
        """Returns the status and the parsed body."""
        with self.open(method, path, fields and json.dumps(fields)) as response:
            return response.status, json.load(response)

    def create(self, **fields):
        """Returns the path and the port of a new group."""
        status, group = self.send("POST", "/groups", {"type": "single", **fields})
        assert status == 201, group
        return f"/groups/{group['id']}", group["port"]


@pytest.fixture(scope="module")
def server():
    with subprocess.Popen(["hearsay", "serve"], stdout=subprocess.PIPE) as process:
        yield Api(json.loads(next(line for line in process.stdout if line.startswith(b"{"))))
        process.terminate()


@pytest.fixture
def api(server):
    yield server
    for group in server.send("GET", "/groups")[1]["groups"]:
        server.send("DELETE", f"/groups/{group['id']}")


def test_every_table_is_run():
    assert set(TABLES) == {"recipe", "request", "what"}


@pytest.mark.parametrize(("language", "source"), examples(GUIDE))
def test_example_prints_what_its_comments_say(language, source):
    assert language == "sh", "No test runs this example."
    # The comment of the first line shows a variable, with values that differ in every run.
    expected = re.findall(r" {2,}# (.*)", source.partition("\n")[2])
    output = subprocess.run(["bash", "-e", "-c", source], stdout=subprocess.PIPE, text=True, check=True).stdout
    assert output.splitlines()[-len(expected) :] == expected


@each_row(TABLES["recipe"])
def test_recipe(row):
    assert_recipe_runs(row, "recipes.sh", r"\n{}\(\) {{.*?\n}}")


# This is the first test that uses the server, because the rows name group 1.
def test_requests_in_their_order(api):
    checks = {
        "POST /groups": lambda response: json.load(response)["type"] == "managed",
        "GET /groups/1": lambda response: roles(response) == ["master", "replica"],
        "POST /groups/1/faults": lambda response: json.load(response)["active"],
        "POST /groups/1/call": lambda response: json.load(response)["reply"] == "OK",
        "DELETE /groups/1/faults/1": lambda response: json.load(response)["applied"] == 1,
        "POST /groups/1/wait": lambda response: ask(json.load(response)["port"], "GET a") == "$-1",
        "GET /groups/1/nodes?target=master": lambda response: roles(response) == ["master"],
        "GET /groups/1/commands?key=a": lambda response: json.load(response)["commands"][0]["args"] == ["GET", "a"],
        "GET /groups/1/executions?key=a": lambda response: json.load(response)["executions"] == 1,
        "GET /groups/1/events": lambda response: any("lose-writes" in event["text"] for event in events(response)),
        "GET /groups/1/log": lambda response: b"GET a" in response.read(),
        "DELETE /groups/1": lambda response: json.load(response)["unmatchedFaults"] == [],
    }
    for request_cell, body_cell, _ in TABLES["request"]:
        [request] = code_in(request_cell)
        assert request in checks, "No test runs this row."
        with api.open(*request.split(), body_cell.strip("`")) as response:
            assert response.status < 300, f"{request}: {response.read()}"
            assert checks[request](response), request


def test_a_restarted_node_comes_back_empty_unless_it_persists(api):
    for config, exists in ([], ":0"), (["appendonly yes"], ":1"):
        group, port = api.create(config=config)
        ask(port, "SET a 1")
        api.send("POST", f"{group}/faults", {"fault": "restart"})
        assert ask(port, "EXISTS a") == exists


@each_row(TABLES["what"])
def test_limit(api, row):
    """Passes the numbers of a row to its check."""
    assert row[0] in LIMITS, "No test runs this row."
    LIMITS[row[0]](api, *(int(number.replace(",", "")) for number in re.findall(r"\d+(?:,\d{3})*", row[1])))


def check_request_body(api, megabytes):
    for excess, status in (0, 201), (1, 400):
        with api.open("POST", "/groups", '{"type": "single"}'.ljust((megabytes << 20) + excess)) as response:
            assert response.status == status


def check_groups_and_nodes(api, nodes_in_a_group, groups, nodes):
    status, refusal = api.send("POST", "/groups", {"type": "managed", "replicas": nodes_in_a_group})
    assert status == 400 and str(nodes_in_a_group) in refusal["error"]
    for _ in range(groups):
        api.create()
    status, refusal = api.send("POST", "/groups", {"type": "single"})
    assert status == 409 and f"{groups} groups and {nodes} nodes" in refusal["error"]


def check_faults(api, active, in_all):
    group, _ = api.create()
    statuses = [api.send("POST", f"{group}/faults", {"fault": "silence"})[0] for _ in range(active + 1)]
    assert statuses == [201] * active + [409]
    # Injecting that many would take most of the time of these tests.
    assert f"{in_all} faults in all" in json.dumps(api.send("GET", "/openapi.json"))


def check_command_log(api, default, at_most, megabytes):
    assert api.send("POST", "/groups", {"type": "single", "commandLog": at_most + 1})[0] == 400
    api.create(commandLog=at_most)
    group, port = api.create()
    for _ in range(default // 1000):
        ask(port, *["PING"] * 1000)
    assert api.send("GET", f"{group}/executions") == (200, {"executions": default})
    ask(port, "PING")
    assert api.send("GET", f"{group}/executions")[0] == 409
    assert f"{megabytes} MB of arguments" in json.dumps(api.send("GET", "/openapi.json"))


def check_event_log(api, kept):
    group, _ = api.create()
    for _ in range(kept + 1):
        api.send("POST", f"{group}/faults", {"fault": "heal"})
    with api.open("GET", f"{group}/events") as response:
        first = next(events(response))
        api.send("DELETE", group)
        # The removal is one more event.
        assert first["id"] > 1 and len(list(islice(events(response), 2 * kept))) in (kept - 1, kept)


def check_wait(api, seconds):
    group, _ = api.create()
    for timeout, status in (seconds, 200), (seconds + 1, 400):
        assert api.send("POST", f"{group}/wait", {"until": "healthy", "timeout": f"{timeout}s"})[0] == status


def check_concurrent_requests(api, requests):
    group, _ = api.create()
    with ExitStack() as streams:
        statuses = [streams.enter_context(api.open("GET", f"{group}/events")).status for _ in range(requests + 1)]
    assert statuses == [200] * requests + [409]


LIMITS = {
    "request body": check_request_body,
    "groups and nodes": check_groups_and_nodes,
    "faults of a group": check_faults,
    "command log": check_command_log,
    "event log": check_event_log,
    "one wait": check_wait,
    "concurrent requests to a group": check_concurrent_requests,
}


def roles(response):
    return sorted(node["role"] for node in json.load(response)["nodes"])


def events(response):
    return (json.loads(line.removeprefix(b"data: ")) for line in response if line.startswith(b"data: "))


def ask(port, *commands):
    """Sends commands whose replies have one line, and returns the last reply."""
    with socket.create_connection(("127.0.0.1", port)) as client, client.makefile() as replies:
        client.sendall("".join(f"{command}\r\n" for command in commands).encode())
        return [replies.readline() for _ in commands][-1].strip()
